//! Fills the single-file version of the web app with the files that it carries. xtask includes this file too.
//!
//! Compressed and encoded, those files would more than double the size of the published crate. So the crate holds a template
//! that only lists them, and the server fills it in when someone downloads the file.

use base64::prelude::{BASE64_STANDARD, Engine};
use flate2::Compression;
use flate2::write::DeflateEncoder;
use std::io::{self, Write};

/// The name of the template in the packed web app.
pub const TEMPLATE: &str = "quorarium.template";

/// The start tag of the element that carries the files. In the template, the element holds their names as a JSON array.
pub const FILES_TAG: &str = "<script type=\"application/octet-stream\" id=\"files\">";

/// Replaces the list in a template with the files themselves, in the form that `single.js` unpacks.
pub fn filled(template: &str, read: impl Fn(&str) -> io::Result<Vec<u8>>) -> io::Result<String> {
    let parts = template.split_once(FILES_TAG);
    let parts = parts.and_then(|(head, rest)| Some((head, rest.split_once("</script>")?)));
    let (head, (names, tail)) =
        parts.ok_or_else(|| io::Error::other("the template has no list of files"))?;
    let names: Vec<String> = serde_json::from_str(names)?;
    let packed = BASE64_STANDARD.encode(pack(&names, read)?);
    Ok(format!("{head}{FILES_TAG}{packed}</script>{tail}"))
}

/// Compresses files together: a line of JSON with the name and the length of each, and then their contents.
pub fn pack(names: &[String], read: impl Fn(&str) -> io::Result<Vec<u8>>) -> io::Result<Vec<u8>> {
    let files = names.iter().map(|name| read(name)).collect::<io::Result<Vec<_>>>()?;
    let lengths: Vec<_> = names.iter().zip(files.iter().map(Vec::len)).collect();

    let mut deflate = DeflateEncoder::new(Vec::new(), Compression::best());
    writeln!(deflate, "{}", serde_json::to_string(&lengths)?)?;
    deflate.write_all(&files.concat())?;
    deflate.finish()
}
