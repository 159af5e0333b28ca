//! Tracks the running steps of an attempt, which must be saved before its claim ends.

use tokio::sync::watch;

tokio::task_local! {
    /// The steps whose functions enclose the code that is being polled.
    static ENCLOSING: Vec<String>;
}

#[derive(Debug, Default)]
pub(super) struct RunningSteps(watch::Sender<Names>);

#[derive(Debug, Default)]
struct Names {
    running: Vec<String>,
    /// The running steps whose functions are in a call that may release the claim. To wait for one of these would deadlock.
    calling_children: Vec<String>,
}

/// Removes its names from their list when dropped.
pub(super) struct Entry<'a> {
    steps: &'a RunningSteps,
    list: fn(&mut Names) -> &mut Vec<String>,
    names: Vec<String>,
}

impl Names {
    fn allow_release(&self) -> bool {
        self.running.iter().all(|name| self.calling_children.contains(name))
    }
}

impl RunningSteps {
    pub(super) fn enter_step(&self, name: &str) -> Entry<'_> {
        self.enter(|names| &mut names.running, vec![name.to_owned()])
    }

    pub(super) fn enter_children(&self) -> Entry<'_> {
        self.enter(|names| &mut names.calling_children, enclosing())
    }

    fn enter(&self, list: fn(&mut Names) -> &mut Vec<String>, names: Vec<String>) -> Entry<'_> {
        self.0.send_modify(|all| list(all).extend_from_slice(&names));
        Entry { steps: self, list, names }
    }

    pub(super) fn allow_release(&self) -> bool {
        self.0.borrow().allow_release()
    }

    pub(super) async fn until_release_is_allowed(&self) {
        self.0.subscribe().wait_for(Names::allow_release).await.ok();
    }

    pub(super) async fn until_finished(&self) {
        self.0.subscribe().wait_for(|names| names.running.is_empty()).await.ok();
    }
}

/// Runs the function of a step, so that a call of `children` inside it does not wait for the step.
pub(super) fn inside<F: Future>(name: &str, function: F) -> impl Future<Output = F::Output> + use<F> {
    let mut names = enclosing();
    names.push(name.to_owned());
    ENCLOSING.scope(names, function)
}

fn enclosing() -> Vec<String> {
    ENCLOSING.try_with(Clone::clone).unwrap_or_default()
}

impl Drop for Entry<'_> {
    fn drop(&mut self) {
        self.steps.0.send_modify(|all| {
            let list = (self.list)(all);
            for name in &self.names {
                if let Some(index) = list.iter().position(|other| other == name) {
                    list.swap_remove(index);
                }
            }
        });
    }
}
