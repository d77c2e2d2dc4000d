//! Turns a trace that was dropped on the page into the scenario of its story.

use crate::web::browser::files;
use crate::web::browser::lazy::{Loading, NOT_LOADED, lazy, load_protocols};
use quorarium_core::tools::trace::{self, Names};
use quorarium_engine::translation::{lookup, tr};
use web_sys::File;

/// The page does not respond while it checks a trace, so its limit is lower than the command line's.
const MEGABYTES_MAX: u64 = 100;

lazy!(CODE: fn(File) -> Loading<Result<String, String>>, traces_after_scenarios, "", |file| Box::pin(story(file)));

/// The scenario, or `None` if the file is not a trace. Only a trace downloads the checker.
pub async fn read(file: &File) -> Option<Result<String, String>> {
    if !trace::is_trace(&files::bytes(&file.slice_with_i32_and_i32(0, 1_000).ok()?).await?) {
        return None;
    }
    let Ok(loaded) = (CODE.load)().await else { return Some(Err(lookup(NOT_LOADED).to_string())) };
    Some((loaded.code)(file.clone()).await)
}

async fn story(file: File) -> Result<String, String> {
    let failed = |why: String| tr!("Couldn't open \"{name}\": ", name = file.name()) + &why + ".";
    let most = MEGABYTES_MAX * 1_000_000;
    let too_large = format!(
        "the page reads traces of up to {MEGABYTES_MAX} MB, so use `quorarium open` on the command line"
    );
    if file.size() > most as f64 {
        return Err(failed(too_large));
    }

    load_protocols("cluster custom 1\nrecording\n").await?;
    let bytes = files::bytes(&file).await.unwrap_or_default();
    trace::read(&mut &bytes[..], &Names::default(), (most, &too_large))
        .and_then(|it| it.check().story())
        .map_err(failed)
}
