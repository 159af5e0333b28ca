//! Wraps a deserializer to record the current path, and to reject two conversions that `serde_json` makes: from an array to a struct, by
//! position, and from a string to the bytes of its text.

use std::any::type_name;
use std::cell::{Cell, RefCell};
use std::fmt::{self, Display, Write};
use std::marker::PhantomData;

use serde::de::{Deserialize, DeserializeSeed, Deserializer, EnumAccess, Error, MapAccess, SeqAccess, Unexpected, VariantAccess, Visitor};

/// Where decoding is, or where it failed.
#[derive(Default)]
pub(super) struct Trail {
    path: RefCell<String>,
    failed_type: Cell<Option<&'static str>>,
}

impl Trail {
    pub(super) fn decode<'de, T: Deserialize<'de>, D: Deserializer<'de>>(&self, from: D) -> Result<T, D::Error> {
        self.track(PhantomData, Role::Value).deserialize(from)
    }

    /// Returns the path and the innermost type that failed.
    pub(super) fn into_parts(self) -> (String, &'static str) {
        (self.path.into_inner(), self.failed_type.get().unwrap_or_default())
    }

    fn track<T>(&self, inner: T, role: Role) -> Tracked<'_, T> {
        Tracked { inner, trail: self, role }
    }

    fn items<A>(&self, inner: A) -> Items<'_, A> {
        Items { inner, trail: self, parent_length: self.path.borrow().len(), index: 0 }
    }

    fn push(&self, segment: fmt::Arguments<'_>) {
        self.path.borrow_mut().write_fmt(segment).ok();
    }

    /// Also forgets a failure from which a type has recovered.
    fn return_to(&self, length: usize) {
        self.path.borrow_mut().truncate(length);
        self.failed_type.set(None);
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Role {
    Value,
    Key,
    Struct,
}

/// A seed, deserializer, visitor or enum that passes the trail on.
struct Tracked<'t, T> {
    inner: T,
    trail: &'t Trail,
    role: Role,
}

/// The elements of an array or the members of an object.
struct Items<'t, A> {
    inner: A,
    trail: &'t Trail,
    parent_length: usize,
    index: usize,
}

impl<T> Tracked<'_, T> {
    fn record_key(&self, key: impl Display) {
        if self.role == Role::Key {
            self.trail.push(format_args!(".{key}"));
        }
    }
}

impl<'de, S: DeserializeSeed<'de>> DeserializeSeed<'de> for Tracked<'_, S> {
    type Value = S::Value;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<S::Value, D::Error> {
        let failed_type = &self.trail.failed_type;
        self.inner
            .deserialize(self.trail.track(from, self.role))
            .inspect_err(|_| failed_type.set(failed_type.get().or(Some(type_name::<S::Value>()))))
    }
}

macro_rules! forward_deserialize {
    ($($method:ident($($argument:ident: $kind:ty),*))*) => {
        $(fn $method<V: Visitor<'de>>(self, $($argument: $kind,)* visitor: V) -> Result<V::Value, D::Error> {
            self.inner.$method($($argument,)* self.trail.track(visitor, self.role))
        })*
    };
}

impl<'de, D: Deserializer<'de>> Deserializer<'de> for Tracked<'_, D> {
    type Error = D::Error;

    forward_deserialize! {
        deserialize_any() deserialize_bool() deserialize_char() deserialize_str() deserialize_string() deserialize_f32() deserialize_f64()
        deserialize_i8() deserialize_i16() deserialize_i32() deserialize_i64() deserialize_i128()
        deserialize_u8() deserialize_u16() deserialize_u32() deserialize_u64() deserialize_u128()
        deserialize_option() deserialize_unit() deserialize_seq() deserialize_map() deserialize_identifier() deserialize_ignored_any()
        deserialize_unit_struct(name: &'static str) deserialize_newtype_struct(name: &'static str) deserialize_tuple(length: usize)
        deserialize_tuple_struct(name: &'static str, length: usize) deserialize_enum(name: &'static str, variants: &'static [&'static str])
    }

    fn deserialize_struct<V: Visitor<'de>>(self, name: &'static str, fields: &'static [&'static str], visitor: V) -> Result<V::Value, D::Error> {
        self.inner.deserialize_struct(name, fields, self.trail.track(visitor, Role::Struct))
    }

    /// `serde_json` writes bytes as an array. A string from another language is base64, whose text must not become the bytes.
    fn deserialize_bytes<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, D::Error> {
        self.deserialize_seq(visitor)
    }

    fn deserialize_byte_buf<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, D::Error> {
        self.deserialize_seq(visitor)
    }
}

macro_rules! forward_visit {
    ($($method:ident($kind:ty))*) => {
        $(fn $method<E: Error>(self, value: $kind) -> Result<V::Value, E> {
            self.record_key(&value);
            self.inner.$method(value)
        })*
    };
}

/// Forwards the methods that `serde_json` calls.
impl<'de, V: Visitor<'de>> Visitor<'de> for Tracked<'_, V> {
    type Value = V::Value;

    fn expecting(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.inner.expecting(to)
    }

    forward_visit! {
        visit_bool(bool) visit_i64(i64) visit_i128(i128) visit_u64(u64) visit_u128(u128) visit_f64(f64)
        visit_str(&str) visit_borrowed_str(&'de str) visit_string(String)
    }

    fn visit_unit<E: Error>(self) -> Result<V::Value, E> {
        self.inner.visit_unit()
    }

    fn visit_none<E: Error>(self) -> Result<V::Value, E> {
        self.inner.visit_none()
    }

    fn visit_some<D: Deserializer<'de>>(self, from: D) -> Result<V::Value, D::Error> {
        self.inner.visit_some(self.trail.track(from, self.role))
    }

    fn visit_newtype_struct<D: Deserializer<'de>>(self, from: D) -> Result<V::Value, D::Error> {
        self.inner.visit_newtype_struct(self.trail.track(from, self.role))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, elements: A) -> Result<V::Value, A::Error> {
        if self.role == Role::Struct {
            return Err(Error::invalid_type(Unexpected::Seq, &self));
        }
        self.inner.visit_seq(self.trail.items(elements))
    }

    fn visit_map<A: MapAccess<'de>>(self, members: A) -> Result<V::Value, A::Error> {
        self.inner.visit_map(self.trail.items(members))
    }

    fn visit_enum<A: EnumAccess<'de>>(self, variant: A) -> Result<V::Value, A::Error> {
        self.inner.visit_enum(self.trail.track(variant, Role::Value))
    }
}

impl<'de, A: SeqAccess<'de>> SeqAccess<'de> for Items<'_, A> {
    type Error = A::Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, A::Error> {
        let element = self.inner.next_element_seed(self.trail.track(seed, Role::Value));
        // Only a failure pays for formatting the index.
        match element {
            Ok(_) => self.trail.return_to(self.parent_length),
            Err(_) => self.trail.path.borrow_mut().insert_str(self.parent_length, &format!("[{}]", self.index)),
        }
        self.index += 1;
        element
    }
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for Items<'_, A> {
    type Error = A::Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, A::Error> {
        self.trail.return_to(self.parent_length);
        self.inner.next_key_seed(self.trail.track(seed, Role::Key))
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, A::Error> {
        self.inner.next_value_seed(self.trail.track(seed, Role::Value)).inspect(|_| self.trail.return_to(self.parent_length))
    }
}

/// The name of a variant is a value, so it is not part of the path.
impl<'t, 'de, A: EnumAccess<'de>> EnumAccess<'de> for Tracked<'t, A> {
    type Error = A::Error;
    type Variant = Tracked<'t, A::Variant>;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Self::Variant), A::Error> {
        self.inner.variant_seed(seed).map(|(name, variant)| (name, self.trail.track(variant, Role::Value)))
    }
}

impl<'de, A: VariantAccess<'de>> VariantAccess<'de> for Tracked<'_, A> {
    type Error = A::Error;

    fn unit_variant(self) -> Result<(), A::Error> {
        self.inner.unit_variant()
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, A::Error> {
        self.inner.newtype_variant_seed(self.trail.track(seed, Role::Value))
    }

    fn tuple_variant<V: Visitor<'de>>(self, length: usize, visitor: V) -> Result<V::Value, A::Error> {
        self.inner.tuple_variant(length, self.trail.track(visitor, Role::Value))
    }

    fn struct_variant<V: Visitor<'de>>(self, fields: &'static [&'static str], visitor: V) -> Result<V::Value, A::Error> {
        self.inner.struct_variant(fields, self.trail.track(visitor, Role::Struct))
    }
}
