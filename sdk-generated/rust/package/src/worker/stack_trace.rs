//! Writes a handler's error or panic to the job's log.

use std::backtrace::Backtrace;
use std::io::Write;
use std::panic;
use std::sync::Once;

use super::LogWriter;
use crate::BoxError;
use crate::error::causes;

tokio::task_local! {
    /// The log of the handler that is being polled, if it is to receive stack traces.
    pub(super) static LOG: Option<LogWriter>;
}

/// Adds to the panic hook, which is the only place that has a panic's location and backtrace. The previous hook still runs.
pub(super) fn capture_panics() {
    static INSTALLED: Once = Once::new();
    INSTALLED.call_once(|| {
        let previous = panic::take_hook();
        panic::set_hook(Box::new(move |panic| {
            // The handler may still catch the panic.
            write(|| format!("The handler panicked:\n{panic}\nstack backtrace:\n{}", Backtrace::force_capture()));
            previous(panic);
        }));
    });
}

pub(super) fn write_error(error: &BoxError) {
    write(|| {
        let chain = causes(&**error).map(ToString::to_string).collect::<Vec<_>>().join("\nCaused by: ");
        // anyhow shows its backtrace only in the Debug form. The rest of that form can contain fields that are not meant for a log.
        let debug = format!("{error:?}");
        format!("The handler failed:\n{chain}\n{}", debug.find("Stack backtrace:").map_or("", |start| &debug[start..]))
    });
}

fn write(trace: impl FnOnce() -> String) {
    if let Ok(Some(mut log)) = LOG.try_with(Clone::clone) {
        let masked = log.0.mask(&trace());
        writeln!(log, "\n{}", masked.trim_end()).ok();
    }
}
