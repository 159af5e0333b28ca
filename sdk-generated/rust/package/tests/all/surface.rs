//! What the last release offers stays. With `AGWP_FREEZE` set to a path, what this one offers is written there: at a release, to released.txt.
//!
//! It is read off the source, where `unreachable_pub` sees to it that what says `pub` is public: the JSON of rustdoc needs a nightly toolchain.

use std::collections::BTreeSet;
use std::path::Path;
use std::{env, fs};

use quote::{ToTokens, quote};
use syn::{Attribute, Fields, ImplItem, Item, ItemImpl, UseTree, Visibility};

#[test]
fn what_the_released_crate_offers_is_offered() {
    let offered = of_folder(Path::new("src"));
    if let Some(file) = env::var_os("AGWP_FREEZE") {
        fs::write(file, offered.iter().map(|line| line.clone() + "\n").collect::<String>()).unwrap();
    }

    let gone: Vec<_> = include_str!("released.txt").lines().filter(|line| !line.starts_with('#') && !offered.contains(*line)).collect();

    assert!(gone.is_empty(), "released, and not offered any more: {gone:#?}");
    for line in ["Job . attempts : u64", "JobState :: Dead", "use client :: Client", "impl Client : fn list_jobs (& self) -> ListJobs"] {
        assert!(offered.contains(line), "{line} is not among {offered:#?}");
    }
}

#[test]
fn what_breaks_a_caller_takes_a_line_away_and_what_adds_does_not() {
    let before =
        "#[derive(Clone)] #[non_exhaustive] pub struct A { pub a: u8 } pub enum E { B(u8) } impl A { pub fn f(x: u8) {} } impl Copy for A {}";
    let keeps_all = |from, to| of_source(before).is_subset(&of_source(&before.replace(from, to)));

    for (from, to) in [("pub a", "a"), ("a: u8", "a: i8"), ("B(u8)", "B"), ("B(u8)", "B(u8), C"), ("x: u8", ""), ("Clone", "Debug"), ("Copy", "Eq")] {
        assert!(!keeps_all(from, to), "{from} to {to}");
    }
    for (from, to) in [("pub a: u8", "pub a: u8, pub b: u8"), ("Clone", "Clone, Debug"), ("impl A {", "impl A { pub fn g() {}")] {
        assert!(keeps_all(from, to), "{from} to {to}");
    }
}

fn of_folder(folder: &Path) -> BTreeSet<String> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { of_folder(&path) } else { of_source(&fs::read_to_string(path).unwrap()) }).collect()
}

fn of_source(source: &str) -> BTreeSet<String> {
    let items = syn::parse_file(source).unwrap().items;
    let private: Vec<_> = items.iter().filter_map(private_name).collect();
    items.iter().flat_map(of_item).filter(|line| !line.split(' ').any(|word| private.iter().any(|name| name == word))).collect()
}

fn private_name(item: &Item) -> Option<String> {
    match item {
        Item::Struct(it) if !is_public(&it.vis) => Some(text(&it.ident)),
        Item::Enum(it) if !is_public(&it.vis) => Some(text(&it.ident)),
        Item::Trait(it) if !is_public(&it.vis) => Some(text(&it.ident)),
        _ => None,
    }
}

fn of_item(item: &Item) -> Vec<String> {
    match item {
        Item::Struct(it) if is_public(&it.vis) => {
            let fields: Vec<_> = it.fields.iter().filter(|field| is_public(&field.vis)).map(|field| (&field.ident, &field.ty)).collect();
            let is_open = fields.len() < it.fields.len() || matches!(it.fields, Fields::Unit);
            of_type(&it.ident, &it.attrs, is_open, fields.into_iter().map(|(name, kind)| text(&quote!(. #name: #kind))).collect())
        }
        Item::Enum(it) if is_public(&it.vis) => {
            let variants = it.variants.iter().map(|variant| format!(":: {} {}", variant.ident, text(&variant.fields)).trim_end().to_owned());
            // With its words beside its variants it is within words!, which adds non_exhaustive.
            of_type(&it.ident, &it.attrs, it.variants.iter().any(|variant| variant.discriminant.is_some()), variants.collect())
        }
        Item::Impl(it) => of_impl(it),
        Item::Use(it) if is_public(&it.vis) => names(&it.tree).into_iter().map(|name| format!("use {name}")).collect(),
        Item::Mod(it) if is_public(&it.vis) => vec![format!("mod {}", it.ident)],
        Item::Const(it) if is_public(&it.vis) => vec![format!("const {} : {}", it.ident, text(&it.ty))],
        Item::Type(it) if is_public(&it.vis) => vec![format!("type {} = {}", it.ident, text(&it.ty))],
        Item::Fn(it) if is_public(&it.vis) => vec![signature(&it.sig)],
        Item::Macro(it) => syn::parse2(it.mac.tokens.clone()).map(|within| of_item(&within)).unwrap_or_default(),
        _ => Vec::new(),
    }
}

/// A type that callers can write out in full has its members on one line, since one more would break them.
fn of_type(name: &syn::Ident, attributes: &[Attribute], is_open: bool, members: Vec<String>) -> Vec<String> {
    let is_open = is_open || attributes.iter().any(|attribute| attribute.path().is_ident("non_exhaustive"));
    let lists =
        attributes.iter().filter(|attribute| attribute.path().is_ident("derive")).map(|derive| text(&derive.meta.require_list().unwrap().tokens));
    let derived = lists.flat_map(|list| list.split(',').map(|each| format!("is {}", each.trim())).collect::<Vec<_>>());
    let members = if is_open { members } else { vec![members.join(" ")] };
    members.into_iter().chain(derived).map(|line| format!("{name} {line}")).chain([format!("type {name}")]).collect()
}

fn of_impl(it: &ItemImpl) -> Vec<String> {
    let (kind, of_trait) = (text(&it.self_ty), it.trait_.as_ref().map(|of| text(&of.0)));
    let members = it.items.iter().filter_map(|member| match member {
        ImplItem::Fn(it) if is_public(&it.vis) => Some(signature(&it.sig)),
        ImplItem::Type(it) => Some(format!("type {} = {}", it.ident, text(&it.ty))),
        _ => None,
    });
    // Message is the one trait of the crate's own that is implemented in another file than its own.
    members.chain(of_trait.filter(|name| name != "Message")).map(|member| format!("impl {kind} : {member}")).collect()
}

/// Without what is of no concern to a caller: `mut`, and the commas that rustfmt adds to a line that it breaks.
fn signature(it: &syn::Signature) -> String {
    text(it).replace("(mut self", "(self").replace(" ,)", ")").trim_end_matches(" ,").to_owned()
}

fn names(tree: &UseTree) -> Vec<String> {
    match tree {
        UseTree::Path(path) => names(&path.tree).into_iter().map(|rest| format!("{} :: {rest}", path.ident)).collect(),
        UseTree::Group(group) => group.items.iter().flat_map(names).collect(),
        name => vec![text(name)],
    }
}

fn is_public(visibility: &Visibility) -> bool {
    matches!(visibility, Visibility::Public(_))
}

fn text(tokens: &impl ToTokens) -> String {
    tokens.to_token_stream().to_string()
}
