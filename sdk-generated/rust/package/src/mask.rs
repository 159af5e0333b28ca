//! Removes secrets from error messages.

const MASK: &str = "***";

/// Masks the token and the passwords in URLs, in linear time.
pub(crate) fn secrets(text: &str, token: Option<&str>) -> String {
    let text = parameters(&user_info(text));
    match token {
        Some(token) => text.replace(token, MASK),
        None => text,
    }
}

/// Masks `scheme://user:PASSWORD@host`.
fn user_info(text: &str) -> String {
    let mut parts = text.split("://");
    let mut masked = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let authority = part.split(|each: char| matches!(each, '/' | '"') || each.is_whitespace()).next().unwrap_or_default();
        match (authority.find(':'), authority.rfind('@')) {
            (Some(colon), Some(at)) if colon < at => masked.extend(["://", &part[..=colon], MASK, &part[at..]]),
            _ => masked.extend(["://", part]),
        }
    }
    masked
}

/// Masks `?password=PASSWORD` and `;pwd=PASSWORD`.
fn parameters(mut rest: &str) -> String {
    let mut masked = String::with_capacity(rest.len());
    while let Some(separator) = rest.find(['?', '&', ';']) {
        let (before, after) = rest.split_at(separator + 1);
        masked += before;
        rest = after;
        let name = ["password=", "pwd="].iter().find_map(|name| after.get(..name.len()).filter(|start| start.eq_ignore_ascii_case(name)));
        if let Some(name) = name {
            masked.extend([name, MASK]);
            rest = after[name.len()..].trim_start_matches(|each: char| !matches!(each, '&' | ';' | '"') && !each.is_whitespace());
        }
    }
    masked + rest
}
