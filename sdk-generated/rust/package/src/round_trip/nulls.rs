//! Finds the values that `serde_json` silently writes as `null`: non-finite floats, and a `Some` around a null.

use std::fmt::{self, Display};

use serde::ser::{self, Serialize, Serializer};

/// Returns the path of the first such value and what happens to it. Without `OPTIONS`, it finds only floats.
pub(super) fn find<const OPTIONS: bool>(value: &impl Serialize) -> Option<String> {
    value.serialize(Finder::<OPTIONS>::default()).err().map(|lost| lost.0)
}

#[derive(Debug)]
struct Lost(String);

/// Its result is whether the value is a null.
#[derive(Default)]
struct Finder<const OPTIONS: bool> {
    index: usize,
    key: String,
}

impl<const OPTIONS: bool> Finder<OPTIONS> {
    fn float(value: f64) -> Result<bool, Lost> {
        if value.is_finite() { Ok(false) } else { Err(Lost(format!(" would arrive as null instead of {value}"))) }
    }

    fn field(name: &str, value: &(impl Serialize + ?Sized)) -> Result<(), Lost> {
        value.serialize(Self::default()).map(drop).map_err(|lost| Lost(format!(".{name}{lost}")))
    }

    fn item(&mut self, value: &(impl Serialize + ?Sized)) -> Result<(), Lost> {
        value.serialize(Self::default()).map_err(|lost| Lost(format!("[{}]{lost}", self.index)))?;
        self.index += 1;
        Ok(())
    }
}

/// Implements the methods whose result does not depend on their arguments.
macro_rules! constant {
    ($kind:ty = $result:expr; $($method:ident($($argument:ty),*))*) => {
        $(fn $method(self, $(_: $argument),*) -> Result<$kind, Lost> {
            Ok($result)
        })*
    };
}

impl<const OPTIONS: bool> Serializer for Finder<OPTIONS> {
    type Ok = bool;
    type Error = Lost;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    constant! { bool = true; serialize_none() serialize_unit() serialize_unit_struct(&'static str) }
    constant! {
        bool = false;
        serialize_bool(bool) serialize_char(char) serialize_str(&str) serialize_bytes(&[u8]) serialize_unit_variant(&'static str, u32, &'static str)
        serialize_i8(i8) serialize_i16(i16) serialize_i32(i32) serialize_i64(i64) serialize_i128(i128)
        serialize_u8(u8) serialize_u16(u16) serialize_u32(u32) serialize_u64(u64) serialize_u128(u128)
    }
    constant! {
        Self = Self::default();
        serialize_seq(Option<usize>) serialize_tuple(usize) serialize_tuple_struct(&'static str, usize) serialize_map(Option<usize>)
        serialize_struct(&'static str, usize) serialize_tuple_variant(&'static str, u32, &'static str, usize)
        serialize_struct_variant(&'static str, u32, &'static str, usize)
    }

    fn serialize_f32(self, value: f32) -> Result<bool, Lost> {
        Self::float(value.into())
    }

    fn serialize_f64(self, value: f64) -> Result<bool, Lost> {
        Self::float(value)
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<bool, Lost> {
        if value.serialize(self)? && OPTIONS { Err(Lost(" would arrive as None instead of Some".to_owned())) } else { Ok(false) }
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &'static str, value: &T) -> Result<bool, Lost> {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(self, _: &'static str, _: u32, variant: &'static str, value: &T) -> Result<bool, Lost> {
        Self::field(variant, value).map(|()| false)
    }
}

/// Implements a trait for the parts of a compound value.
macro_rules! compound {
    ($name:ident { $($methods:tt)* }) => {
        impl<const OPTIONS: bool> ser::$name for Finder<OPTIONS> {
            type Ok = bool;
            type Error = Lost;

            $($methods)*

            fn end(self) -> Result<bool, Lost> {
                Ok(false)
            }
        }
    };
    ($name:ident, items by $method:ident) => {
        compound!($name {
            fn $method<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Lost> {
                self.item(value)
            }
        });
    };
    ($name:ident, fields) => {
        compound!($name {
            fn serialize_field<T: Serialize + ?Sized>(&mut self, name: &'static str, value: &T) -> Result<(), Lost> {
                Self::field(name, value)
            }
        });
    };
}

compound!(SerializeSeq, items by serialize_element);
compound!(SerializeTuple, items by serialize_element);
compound!(SerializeTupleStruct, items by serialize_field);
compound!(SerializeTupleVariant, items by serialize_field);
compound!(SerializeStruct, fields);
compound!(SerializeStructVariant, fields);
compound!(SerializeMap {
    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Result<(), Lost> {
        self.key = serde_json::to_string(key).unwrap_or_default();
        Ok(())
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Lost> {
        Self::field(self.key.trim_matches('"'), value)
    }
});

impl Display for Lost {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(&self.0)
    }
}

impl std::error::Error for Lost {}

impl ser::Error for Lost {
    fn custom<T: Display>(message: T) -> Self {
        Self(format!(" cannot be serialized: {message}"))
    }
}
