//! The page for a host: `dist/` with further files for hosts and embedding pages, checked before anybody uploads it.
//!
//! All addresses of the page are relative, so it runs in any folder of any host. Where the folder is known, two more
//! things can be written: the page's canonical address, and where a page for wrong addresses leads back to. Where
//! the whole URL is known, so can a sitemap.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use serde_json::json;
use size::{EMBED, STATIC_PAGES};
use xtask::base::{Base, addresses, file_of};
use xtask::project::Project;
use xtask::tags::tags;
use xtask::{output, page};

use crate::archive::{self, Entry};
use crate::digest::sha384;
use crate::public_links::{is_listed, sitemap, with_public_urls};
use crate::{build, licenses, versioned};

/// The script with which a static page downloads its live lesson.
const PREFETCH: &str = "learn/prefetch.js";

/// What is appended to the name of a file for its precompressed copy.
pub const BROTLI: &str = ".br";

/// Builds the page unless it is there, and writes it into a folder as a host wants it. `site` is the URL at which
/// the folder will be published.
pub fn package(
    project: &Project,
    base: Option<&Base>,
    site: Option<&str>,
    out: &Path,
) -> Result<()> {
    build::build_unless_fresh(project)?;
    let weights = build::weigh(project, &project.dist())?;
    print!("{}", size::report(&weights));
    refuse_what_is_not_ours(out)?;
    let mut package = Package { folder: out.to_owned(), written: BTreeSet::new() };
    for weight in &weights {
        package.write(&weight.path, &read(&project.dist().join(&weight.path))?)?;
    }
    for file in archive::entries(&project.dist().join(STATIC_PAGES), STATIC_PAGES)? {
        package.write(&file.name, &file.bytes)?;
    }
    // Without it, GitHub Pages would look the files through for a site to generate.
    package.write(".nojekyll", b"")?;
    for license in licenses::entries(project, "")? {
        package.write(&license.name, &license.bytes)?;
    }
    package.integrity()?;
    if let Some(base) = base {
        package.place(base)?;
    }
    package.check(base)?;
    package.link_publicly(base, site)?;
    package.version_content()?;
    // This comes after all edits. The static pages need copies too, because some versions of `brotli_static` turn gzip off.
    for name in package.written.clone() {
        package.precompress(&name, &project.root.join(size::CACHE))?;
    }
    package.write(size::OFFLINE, &read(&project.dist().join(size::OFFLINE))?)?;
    let (count, place) = (package.written.len(), out.display());
    match base {
        Some(base) => println!("{place}: {count} files, to be served from {base} on any host"),
        None => println!("{place}: {count} files, to be served from any folder on any host"),
    }
    Ok(())
}

/// The same files for an archive, each with a prefix before its path.
pub fn entries(project: &Project, prefix: &str) -> Result<Vec<Entry>> {
    let folder = project.root.join("target/site");
    // Files of an earlier package would stay.
    let _ = fs::remove_dir_all(&folder);
    package(project, None, None, &folder)?;
    archive::entries(&folder, prefix)
}

/// Removes the files whose paths start with `prefix`, and the start page's references to them.
pub fn leave_out(files: &mut Vec<Entry>, prefix: &str) {
    files.retain(|file| !file.name.starts_with(prefix));
    for page in files.iter_mut().filter(|file| file.name == "index.html") {
        page.bytes = page::unlinked(&String::from_utf8_lossy(&page.bytes), prefix).into_bytes();
    }
}

/// Refuses a folder that holds something else than a page of ours.
fn refuse_what_is_not_ours(out: &Path) -> Result<()> {
    let is_empty = fs::read_dir(out).map_or(true, |mut entries| entries.next().is_none());
    let is_ours = out.join(".nojekyll").exists() && out.join("index.html").exists();
    if !is_empty && !is_ours {
        bail!("{} contains other files: choose a new or empty folder", out.display());
    }
    Ok(())
}

/// The folder that is written, and the names of its files.
struct Package {
    folder: PathBuf,
    written: BTreeSet<String>,
}

impl Package {
    fn write(&mut self, name: &str, bytes: &[u8]) -> Result<()> {
        output::write_into(&self.folder, name, bytes)?;
        self.written.insert(name.to_owned());
        Ok(())
    }

    fn read(&self, name: &str) -> Result<String> {
        let bytes = read(&self.folder.join(name))?;
        String::from_utf8(bytes).with_context(|| format!("{name} is not UTF-8"))
    }

    /// Writes a file's copy for servers such as nginx with `brotli_static`. Fonts and PNG pictures are compressed already.
    fn precompress(&mut self, name: &str, cache: &Path) -> Result<()> {
        if name.starts_with('.') || name.ends_with(".woff2") || name.ends_with(".png") {
            return Ok(());
        }
        let compressed = size::cached_brotli(name, &read(&self.folder.join(name))?, cache)
            .with_context(|| format!("could not compress {name}"))?;
        self.write(&format!("{name}{BROTLI}"), &compressed)
    }

    /// Copies the built-in content into a hashed folder, and makes the page read it from there. The
    /// fixed names stay, because links and the open tabs of earlier releases use them.
    fn version_content(&mut self) -> Result<()> {
        let mut files = Vec::new();
        for name in &self.written {
            if versioned::content_folders().any(|folder| name.starts_with(folder)) {
                files.push(Entry::new(name.as_str(), read(&self.folder.join(name))?));
            }
        }

        let copy = versioned::content_folder(&files);
        for file in &files {
            self.write(&format!("{copy}{}", file.name), &file.bytes)?;
        }

        let mut prefetch = self.read(PREFETCH)?;
        for folder in versioned::content_folders() {
            prefetch = prefetch.replace(&format!("\"{folder}"), &format!("\"{copy}{folder}"));
        }
        self.write(PREFETCH, prefetch.as_bytes())?;

        // The tag has to precede the boot script, and `leave_out` needs it on a line of its own.
        let page = self.read("index.html")?;
        let (before, after) = page.split_once("<title>").context("index.html has no title")?;
        let page = format!("{before}<meta name=\"content\" content=\"./{copy}\">\n<title>{after}");
        self.write("index.html", page.as_bytes())
    }

    /// Writes the copy of `embed.js` that other sites can pin, and a file with its name and digest.
    fn integrity(&mut self) -> Result<()> {
        if !self.written.contains(EMBED) {
            return Ok(());
        }
        let script = self.read(EMBED)?;
        let integrity = sha384(script.as_bytes());
        let copy = versioned::embed_script(script.as_bytes());
        self.write(&copy, script.as_bytes())?;

        println!("{copy}: {} bytes, integrity=\"{integrity}\"", script.len());
        let told = json!({
            "src": EMBED,
            "bytes": script.len(),
            "versioned": copy,
            "integrity": integrity,
        });
        self.write("embed.json", format!("{told:#}\n").as_bytes())
    }

    /// Writes the parts that need the folder's address.
    fn place(&mut self, base: &Base) -> Result<()> {
        let page = self.read("index.html")?;
        let style = tags(&page)?.into_iter().find(|tag| tag.get("rel") == Some("stylesheet"));
        let style = style.as_ref().and_then(|tag| tag.get("href")).unwrap_or_default();
        let lost = include_str!("lost.html")
            .replace("{{base}}", &base.to_string())
            .replace("{{style}}", style.trim_start_matches("./"));
        let lost = page::with_policy(&lost, &format!("{}; {}", page::NOTHING_ELSE, page::STYLED))?;
        self.write("404.html", lost.as_bytes())
    }

    /// Writes canonical links and the sitemap. If only the base is known, the start page gets a canonical link without a host.
    fn link_publicly(&mut self, base: Option<&Base>, site: Option<&str>) -> Result<()> {
        let Some(site) = site else {
            let Some(base) = base else { return Ok(()) };
            let canonical = format!("<link rel=\"canonical\" href=\"{base}\">\n</head>");
            let page = self.read("index.html")?.replacen("</head>", &canonical, 1);
            return self.write("index.html", page.as_bytes());
        };
        let pages: Vec<String> = self.written.iter().filter(|it| is_listed(it)).cloned().collect();
        for name in &pages {
            self.write(name, with_public_urls(site, name, &self.read(name)?)?.as_bytes())?;
        }
        self.write("sitemap.xml", sitemap(site, &pages).as_bytes())
    }

    /// Checks that every address in the package means a file of the package.
    fn check(&self, base: Option<&Base>) -> Result<()> {
        for name in &self.written {
            if ![".html", ".css", ".js"].iter().any(|end| name.ends_with(end)) {
                continue;
            }
            // Emscripten's loader has default addresses for its wasm file. They are never used, because the page passes that file in.
            if name.starts_with("later/quickjs-") {
                continue;
            }
            for address in addresses(name, &self.read(name)?) {
                match file_of(base, name, address) {
                    Some(file) if self.written.contains(&file) => {}
                    Some(file) => bail!("{name} refers to {address}, but there is no {file}"),
                    // A lesson may cite an article. Its page's policy keeps it from loading anything from there.
                    None if name.starts_with(STATIC_PAGES) && address.starts_with("https://") => {}
                    None => bail!("{name} refers to {address}, which is outside the package"),
                }
            }
        }
        Ok(())
    }
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("could not read {}", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::{env, process};

    #[test]
    fn an_address_that_leads_nowhere_or_out_is_found() {
        let folder = env::temp_dir().join(format!("quorarium-package-{}", process::id()));
        let mut package = Package { folder: folder.clone(), written: BTreeSet::new() };
        package.write("a/x.js", b"").unwrap();
        let base: Base = "/q/".parse().unwrap();
        let mut check = |address: &str| {
            let page = format!("<a href=\"{address}\">");
            package.write("index.html", page.as_bytes()).unwrap();
            package.check(Some(&base)).map_err(|error| error.to_string())
        };
        let fine = ["./a/x.js", "/q/", "/q/a/x.js", "#/x"].map(&mut check);
        let missing = check("./b.js").unwrap_err();
        let outside = ["../a/x.js", "/a/x.js", "http://h/a/x.js"].map(&mut check);
        let refused = refuse_what_is_not_ours(&folder);
        fs::remove_dir_all(&folder).unwrap();
        assert!(fine.iter().all(Result::is_ok), "{fine:?}");
        assert!(missing.contains("there is no b.js"), "{missing}");
        assert!(outside.iter().all(|it| it.as_ref().is_err_and(|why| why.contains("outside"))));
        // A folder with a page that no package brought may hold somebody's work.
        assert!(refused.unwrap_err().to_string().contains("contains other files"));
        assert!(refuse_what_is_not_ours(&folder).is_ok(), "a folder that does not exist");
    }

    #[test]
    fn a_known_url_gives_absolute_links_and_a_sitemap() {
        let folder = env::temp_dir().join(format!("quorarium-sitemap-{}", process::id()));
        let mut package = Package { folder: folder.clone(), written: BTreeSet::new() };
        let lesson = "<meta property=\"og:image\" content=\"../../p.png\">\
                      <link rel=\"alternate\" hreflang=\"en\" href=\"../../a/\"></head><a href=\"../../a/\">";
        package.write("index.html", b"</head>").unwrap();
        package.write("learn/a/de/index.html", lesson.as_bytes()).unwrap();
        package.write("learn/style.css", b"").unwrap();
        package.link_publicly(None, None).unwrap();
        assert_eq!(package.read("learn/a/de/index.html").unwrap(), lesson);
        assert!(!package.written.contains("sitemap.xml"));
        package.link_publicly(Some(&"/q/".parse().unwrap()), Some("https://h/q/")).unwrap();
        let [start, lesson, sitemap] = ["index.html", "learn/a/de/index.html", "sitemap.xml"]
            .map(|name| package.read(name).unwrap());
        fs::remove_dir_all(&folder).unwrap();
        assert_eq!(start.matches("canonical").count(), 1);
        assert!(start.contains("rel=\"canonical\" href=\"https://h/q/\""), "{start}");
        for expected in [
            "\"og:image\" content=\"https://h/q/learn/p.png\"",
            "\"og:url\" content=\"https://h/q/learn/a/de/\"",
            "\"en\" href=\"https://h/q/learn/a/\"",
            "\"canonical\" href=\"https://h/q/learn/a/de/\"",
            "</head><a href=\"../../a/\">",
        ] {
            assert!(lesson.contains(expected), "{expected}: {lesson}");
        }
        let urls = sitemap.split("<loc>").skip(1).filter_map(|it| it.split("</loc>").next());
        assert_eq!(urls.collect::<Vec<_>>(), ["https://h/q/", "https://h/q/learn/a/de/"]);
    }

    #[test]
    fn a_precompressed_copy_follows_its_file() {
        let folder = env::temp_dir().join(format!("quorarium-brotli-{}", process::id()));
        let mut package = Package { folder: folder.clone(), written: BTreeSet::new() };
        let mut copy_of = |name: &str, text: &str| {
            package.write(name, text.as_bytes()).unwrap();
            package.precompress(name, &folder.join("cache")).unwrap();
            fs::read(folder.join(format!("{name}.br"))).ok()
        };
        let texts = ["<p>old</p>", "<p>new</p>", "<p>old</p>"];
        let copies = texts.map(|text| copy_of("index.html", text));
        let of_font = copy_of("a.woff2", "font");
        fs::remove_dir_all(&folder).unwrap();
        assert_eq!(copies, texts.map(|text| size::brotli("index.html", text.as_bytes()).ok()));
        assert_eq!(of_font, None);
    }

    #[test]
    fn the_digest_of_the_script_for_others_is_told() {
        let folder = env::temp_dir().join(format!("quorarium-embed-{}", process::id()));
        let mut package = Package { folder: folder.clone(), written: BTreeSet::new() };
        package.integrity().unwrap();
        assert!(package.written.is_empty(), "nothing is told of a script that is not there");
        package.write(EMBED, b"alert()").unwrap();
        package.integrity().unwrap();
        let told = package.read("embed.json").unwrap();
        let fields: serde_json::Value = serde_json::from_str(&told).unwrap();
        let copy = package.read(fields["versioned"].as_str().unwrap());
        fs::remove_dir_all(&folder).unwrap();
        assert!(told.contains(&sha384(b"alert()")));
        assert_eq!(copy.unwrap(), "alert()");
    }

    #[test]
    fn each_version_of_the_page_keeps_its_own_content() {
        let folder = env::temp_dir().join(format!("quorarium-content-{}", process::id()));
        let deploy = |text: &str| {
            let mut package = Package { folder: folder.clone(), written: BTreeSet::new() };
            package.write("index.html", b"<head>\n<title>").unwrap();
            package.write(PREFETCH, br#"["lessons/a","later/b"]"#).unwrap();
            for content in versioned::content_folders() {
                package.write(&format!("{content}a"), text.as_bytes()).unwrap();
            }
            package.version_content().unwrap();

            let index = package.read("index.html").unwrap();
            assert_eq!(page::unlinked(&index, versioned::CONTENT), "<head>\n<title>");
            let copy = index.split('"').find_map(|it| it.strip_prefix("./")).unwrap().to_owned();
            assert_eq!(
                package.read(PREFETCH).unwrap(),
                format!(r#"["{copy}lessons/a","later/b"]"#)
            );
            copy
        };

        for (copy, text) in [(deploy("old"), "old"), (deploy("new"), "new")] {
            for content in versioned::content_folders() {
                let file = folder.join(format!("{copy}{content}a"));
                assert_eq!(fs::read_to_string(file).unwrap(), text);
            }
        }
        fs::remove_dir_all(&folder).unwrap();
    }
}
