//! Files, links and fields as people save, send and type them.

use thirtyfour::prelude::*;

use crate::harness::Browser;
use quorarium_core::site::reference;

#[test]
fn a_file_opens_in_unicode_and_any_other_encoding_is_named() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let text = |title: &str| format!("cluster Raft A, B, C\r\ntitle {title}\r\nwait 1 s\r\n");
        let wide = format!("\u{feff}{}", text("Elección"));
        let wide: Vec<u8> = wide.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for (title, bytes) in [("Führung", text("Führung").into_bytes()), ("Elección", wide)] {
            page.open("#/lab/raft").await?;
            page.open_file("encoded.scenario", bytes).await?;
            page.sees("#app", title).await?;
            page.keys(Key::End + "").await?;
            assert!(page.step().await? > 0, "{title}");
            assert!(page.find(By::Css(".notice")).await.is_err(), "{title}");
        }

        // The first 256 characters of Unicode have the same numbers in Windows-1252.
        let windows: Vec<u8> = text("Führung").chars().map(|it| it as u8).collect();
        page.open("#/lab/raft").await?;
        page.open_file("encoded.scenario", windows).await?;
        page.sees("#app", "line 2 is not UTF-8").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_link_survives_mail_and_chat() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let link = format!("{}&v=space-time", reference::address("cluster raft 3\nstep 9"));
        page.open(&link).await?;
        let expected = page.fingerprint().await?;
        let encoded = link.replace('?', "%3F").replace('=', "%3D").replace('&', "%26");
        for mangled in [format!("{link})."), link.replace('&', "&amp;"), encoded] {
            page.open(&mangled).await?;
            page.query(By::Css(".weave")).first().await?;
            assert_eq!(page.fingerprint().await?, expected, "{mangled}");
            assert!(page.find(By::Css(".notice")).await.is_err(), "{mangled}");
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_request_field_reads_what_a_scenario_reads() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let send = async |command: &str| {
            page.open(&reference::address("cluster raft 3\ntimers manual\ntimeout A\nsettle"))
                .await?;
            page.press_node(0).await?;
            page.press_in_panel(".panel [data-do='ask 0']", "").await?;
            page.until("a field", "document.activeElement.matches('.sheet input')").await?;
            let erase = String::from(Key::Backspace.value()).repeat(20);
            page.keys(Key::End + erase.as_str() + command + Key::Enter).await?;
            page.settle().await?;
            page.fingerprint().await
        };
        let expected = send("x=7").await?;
        for command in ["x := 7", "x ← 7", "x = 7"] {
            assert_eq!(send(command).await?, expected, "{command}");
        }
        assert_ne!(send("x+=7").await?, expected);
        page.sees("#app", "cannot do arithmetic").await
    });
}
