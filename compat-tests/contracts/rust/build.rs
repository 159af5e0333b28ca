// tag::generator
use serde_json::{Value, from_value, json};
use std::{env, error::Error, fs};
use typify::typespace::{TypespaceTrait, settings::OptionalContainer};
use typify::{TypeSpace, TypeSpaceSettings};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=../orders.yaml");
    let contract: Value = serde_norway::from_str(&fs::read_to_string("../orders.yaml")?)?;
    let mut settings = TypeSpaceSettings::default();
    settings.map_typespace_settings(|it| it.with_required_trait(TypespaceTrait::PartialEq).with_optional_container(OptionalContainer::AbsentAsNone));
    let formats =
        [("date-time", "::agwp::Timestamp"), ("duration", "::agwp::IsoDuration"), ("decimal", "::rust_decimal::Decimal"), ("byte", "::agwp::Base64")];
    for (format, rust) in formats {
        settings.with_conversion(from_value(json!({"type": "string", "format": format}))?, rust, [].into_iter());
    }
    let mut types = TypeSpace::new(&settings);
    types.add_root_schema(from_value(json!({"definitions": contract["components"]["schemas"]}))?)?;
    Ok(fs::write(env::var("OUT_DIR")? + "/orders.rs", types.to_stream()?.to_string())?)
}
// end::generator
