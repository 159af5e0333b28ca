//! What the generated messages stand on.

use ring::rand::{SecureRandom, SystemRandom};

/// A message of the contract.
pub(crate) trait Message {
    /// Gives each call in it a name that has none (`x-made-by-client`). Without one its repeat would be done once more, and nobody would know of
    /// the first.
    fn name_calls(&mut self);
}

impl<M: Message> Message for Option<M> {
    fn name_calls(&mut self) {
        self.iter_mut().for_each(M::name_calls);
    }
}

impl<M: Message> Message for Vec<M> {
    fn name_calls(&mut self) {
        self.iter_mut().for_each(M::name_calls);
    }
}

/// A name for a call that nobody else has.
pub(crate) fn request_id() -> String {
    format!("{:032x}", u128::from_le_bytes(random()))
}

pub(crate) fn random<const BYTES: usize>() -> [u8; BYTES] {
    let mut bytes = [0; BYTES];
    SystemRandom::new().fill(&mut bytes).expect("the system gives random bytes");
    bytes
}

/// Bytes as JSON has them.
pub(crate) mod base64 {
    use base64::prelude::{BASE64_STANDARD, Engine};
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    /// Bytes that may be absent, or not.
    pub(crate) trait Field: From<Vec<u8>> {
        fn bytes(&self) -> Option<&[u8]>;
    }

    impl Field for Vec<u8> {
        fn bytes(&self) -> Option<&[u8]> {
            Some(self)
        }
    }

    impl Field for Option<Vec<u8>> {
        fn bytes(&self) -> Option<&[u8]> {
            self.as_deref()
        }
    }

    pub(crate) fn serialize<S: Serializer>(field: &impl Field, to: S) -> Result<S::Ok, S::Error> {
        field.bytes().map(|bytes| BASE64_STANDARD.encode(bytes)).serialize(to)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>, F: Field>(from: D) -> Result<F, D::Error> {
        BASE64_STANDARD.decode(String::deserialize(from)?).map(F::from).map_err(D::Error::custom)
    }
}

/// An enum for a set of words that later releases may add to.
macro_rules! words {
    ($(#[$doc:meta])* pub enum $name:ident { $($variant:ident = $word:literal,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
        #[serde(from = "String", into = "String")]
        #[non_exhaustive]
        pub enum $name {
            $(#[doc = concat!("`", $word, "`")] $variant,)*
            /// A word of a later release. Match it with `_` and ask [`as_str`](Self::as_str): that still holds once it has a variant.
            #[non_exhaustive]
            Unrecognized(String),
        }

        impl $name {
            /// The word as the contract has it.
            #[must_use]
            pub fn as_str(&self) -> &str {
                match self {
                    $(Self::$variant => $word,)*
                    Self::Unrecognized(word) => word,
                }
            }
        }

        impl From<&str> for $name {
            fn from(word: &str) -> Self {
                match word {
                    $($word => Self::$variant,)*
                    other => Self::Unrecognized(other.to_owned()),
                }
            }
        }

        impl From<String> for $name {
            fn from(word: String) -> Self {
                word.as_str().into()
            }
        }

        impl From<$name> for String {
            fn from(word: $name) -> Self {
                word.as_str().to_owned()
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, to: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                to.pad(self.as_str())
            }
        }
    };
}

pub(crate) use words;
