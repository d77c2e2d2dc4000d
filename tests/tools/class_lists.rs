//! `quorarium practice --names`: class lists as course systems export them and as people type them.

use crate::support::program::{Ended, file, quorarium};
use serde_json::Value;

fn practice(arguments: &[&str]) -> Ended {
    quorarium(
        &[&["practice", "raft-append", "--count", "1", "--seed=1", "--json"], arguments].concat(),
    )
}

fn read(contents: impl AsRef<[u8]>, flags: &[&str]) -> Ended {
    practice(&[&["--names", &file("class.csv", contents)], flags].concat())
}

fn sheets(printed: &str) -> impl Iterator<Item = Value> {
    printed.lines().map(|line| serde_json::from_str(line).unwrap())
}

/// Checks the names, which are separated by `|`, and a part of the warning. An empty warning means that there is none.
#[track_caller]
fn assert_reads(contents: impl AsRef<[u8]>, flags: &[&str], names: &str, warning: &str) {
    let (code, printed, complaint) = read(&contents, flags);
    let context = format!("{}\n{complaint}", String::from_utf8_lossy(contents.as_ref()));
    let found: Vec<String> =
        sheets(&printed).map(|it| it["student"].as_str().unwrap().into()).collect();
    assert_eq!((code, &*found.join("|")), (Some(0), names), "{context}");
    assert!(complaint.contains(warning) && complaint.is_empty() == warning.is_empty(), "{context}");
}

/// Checks that nothing is printed, and that the error names this line and has these words.
#[track_caller]
fn assert_rejected(contents: &str, line: usize, words: &str) {
    let (code, printed, error) = read(contents, &[]);
    assert_eq!((code, &*printed), (Some(2), ""), "{contents}");
    assert!(
        error.contains(&format!("class.csv:{line}: ")) && error.contains(words),
        "{contents}\n{error}"
    );
}

const TWO: &str = "Ada Lovelace|José Müller";
const INVERTED: &str = "Lovelace, Ada|Müller, José";

#[test]
fn the_exports_of_course_systems_give_only_the_students() {
    let canvas = "Student,ID,SIS User ID,SIS Login ID,Section,Quiz 1 (501)\n,,,,,Manual Posting\n    Points Possible,,,,,10.00\n\
        \"Lovelace, Ada\",1,s1,ada,CS 101,9.00\n\"Müller, José\",2,s2,jose,CS 101,\n\"Student, Test\",3,,f00d,CS 101,\n";
    assert_reads(canvas, &[], INVERTED, "");
    let split = "\u{feff}LastName;FirstName;ID;SIS Login ID;Section\r\n    Points Possible;;;;\r\n\
        Lovelace;Ada;1;ada;A\r\nMüller;José;2;jose;A\r\nStudent;Test;3;f00d;A\r\n";
    assert_reads(split, &[], TWO, "");
    let moodle = "\"First name\",\"Last name\",\"ID number\",\"Email address\",\"Course total (Real)\"\n\
        Ada,Lovelace,,a@example.org,-\nJosé,Müller,,j@example.org,7.00\n";
    assert_reads(moodle, &[], TWO, "");
    let worksheet = "Identifier,\"Full name\",Status,Feedback\n\"Participant 7\",\"Ada Lovelace\",Done,\"Good,\n\"\"very\"\" good\"\n\
        \"Participant 8\",\"José Müller\",Done,\n";
    assert_reads(worksheet, &[], TWO, "");
    let blackboard = "\u{feff}\"Last Name\"\t\"First Name\"\t\"Username\"\t\"Total [Total Pts: 10, Score] |1\"\r\n\
        \"Lovelace\"\t\"Ada\"\t\"ada\"\t\"\"\r\n\"Müller\"\t\"José\"\t\"jose\"\t\"\"\r\n";
    for bytes in [u16::to_le_bytes, u16::to_be_bytes] {
        assert_reads(blackboard.encode_utf16().flat_map(bytes).collect::<Vec<_>>(), &[], TWO, "");
    }
}

#[test]
fn the_header_shows_where_the_names_are() {
    for text in [
        "Name\nAda Lovelace\nJosé Müller",
        "# Fall\n\"Student name:\",,\nAda Lovelace,,\nJosé Müller,,\n",
        "Name,Group\nAda Lovelace,Red\nJosé Müller,Blue\n",
        "#,NAME\n1,Ada Lovelace\n,\n# A note\n2,José Müller\n,Total\n",
        "Name (full),Score (%)\nAda Lovelace,1\nName (full),Score (%)\nJosé Müller,2\n",
        "ID, Name\n1, \"Ada Lovelace\"\n2, José Müller\n",
        "Student,Name\ns1,Ada Lovelace\ns2,José Müller\n",
        "sep=;\nName;Vorname;Note\nLovelace;Ada;1,0\nMüller;José;1,3\n",
        "Nombre,Apellido(s)\nAda,Lovelace\nJosé,Müller\n",
        "Name,Surname\nAda Lovelace,Lovelace\nJosé Müller,Müller\n",
        "last_name\tfirst_name\nLovelace\tAda\nMüller\tJosé\n",
    ] {
        assert_reads(text, &[], TWO, "");
    }
    for text in [
        "Name,ID,Email\n\"Lovelace, Ada\",1,a@example.org\n\"Müller, José\",2,j@example.org\n",
        "Name\nLovelace, Ada\nMüller, José\n",
        "Last, First\nLovelace, Ada\nMüller, José\n",
        "Name, Vorname;Nr.\nLovelace, Ada;1\nMüller, José;2\n",
    ] {
        assert_reads(text, &[], INVERTED, "");
    }
}

#[test]
fn the_commas_of_a_plain_list_belong_to_the_names() {
    for names in [
        INVERTED,
        "Lovelace, Ada|Last, James|Müller, J.",
        "Li Wei (Leo)|J. R. \"Bob\" Dobbs|ปิ่น ใจดี|लक्ष्मी|阿依古丽·买买提|Mary-Kate O'Neil",
        "s1001|ada_l|jose@example.org",
        "Team 1|Team 2",
        "King, Martin Luther, Jr.|Naam, Ramez|Student, Test",
        "\"Ada Lovelace|Smith, John|Smith, John 2",
    ] {
        assert_reads(names.replace('|', "\n"), &[], names, "");
    }
}

#[test]
fn what_is_rightly_skipped_or_renamed_gets_a_warning() {
    for (text, names, warning) in [
        ("Students\n\nID,Name\n1,Ada\n", "Ada", "class.csv:1: warning: this line is skipped"),
        ("```\nName,ID\nAda,1\n```\n", "Ada", "above the header"),
        ("Fall\nName,Group\nAda,Red\n", "Ada", "above the header"),
        ("Name,ID\nLi Wei,1\nLi Wei,2\n", "Li Wei|Li Wei (2)", "another student has the same name"),
        ("?ukasz\n", "?ukasz", "lost letters"),
    ] {
        assert_reads(text, &[], names, warning);
    }
}

#[test]
fn a_doubt_is_an_error_that_names_the_line_and_the_remedy() {
    for (text, line, words) in [
        (
            "1001,Ada Lovelace,ada@example.org,87\n1002,Alan Turing,alan@example.org,54",
            1,
            "--name-column",
        ),
        ("Timestamp,What is your name?,Section\n1/4/2027 9:00:00,Ada,A", 1, "--name-column"),
        ("Ada Lovelace\tpassed\nAlan Turing\tfailed", 1, "looks like a table"),
        ("Name,Student\nAda,Bob", 1, "several columns may hold the names: choose the column"),
        ("First name,ID\nAda,1", 1, "no column seems to hold whole names"),
        ("Fall\nName\nAda", 2, "looks like a heading, and would get a sheet: start the line with"),
        ("Name, Group\nAda, Red", 1, "looks like a heading"),
        ("What is your name?\nAda", 1, "looks like a heading"),
        ("Name,ID\nAda,1\n\n\n,2", 5, "has no name"),
        ("Name,ID\nLovelace, Ada,1", 2, "does not have the columns of the header"),
        ("ID,Name\n1,Ada\ntotal,Tom Tal", 3, "begins like a total"),
        ("O'Brien\nO’Brien", 2, "listed twice"),
        ("1. Li Wei\n2. Li Wei", 2, "listed twice"),
    ] {
        assert_rejected(text, line, words);
    }
}

#[test]
fn a_line_with_more_than_a_name_gets_no_sheet() {
    let strays = "Ada,1|Ada;B|Ada Lovelace 87|Ada Lovelace, B|Ada Lovelace,B|Ada - failed|Ada (54%)|Ada <a@b.org>|\
        - [ ] Ada|☑ Ada|Ada ✅|**Ada**|a) Ada|1.Ada|1、张伟|一、张伟|①张伟|共3人|总计：三人|CS 101|Tuesday:|JosÃ©";
    for stray in strays.split('|') {
        assert_rejected(&format!("Grace Hopper\n{stray}\nAlan Turing"), 2, "is not just a name");
    }
    assert_rejected("1.Ada\n2.Grace", 1, "is not just a name");
    assert_rejected("姓名,学号\n张伟,1\n共1人,", 3, "is not just a name");
}

#[test]
fn a_role_does_not_make_a_student_the_header() {
    for text in [
        "Ada Lovelace\tada@example.edu\tStudent\nJosé Müller\tjose@example.edu\tStudent\n",
        "Ada Lovelace\tada@example.edu\tTeacher\nJosé Müller\tjose@example.edu\tStudent\n",
        "1;Student;Ada;Lovelace\n2;Student;José;Müller\n",
        "Ada Lovelace,Learner\nJosé Müller,Learner\n",
    ] {
        assert_rejected(text, 1, "--name-column");
    }
    assert_reads("Ada Lovelace,Student\nJosé Müller,Student\n", &["--name-column", "1"], TWO, "");
    assert_reads("Student,Role\nAda Lovelace,Student\nJosé Müller,Student\n", &[], TWO, "");
}

#[test]
fn markers_borders_and_totals_are_not_part_of_the_class() {
    for text in [
        "OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator\n#001,#ada,Lovelace,Ada,#\n#002,#jo,Müller,José,#\n",
        "Name,ID\nAda Lovelace,1\n#Dropped Out,2\n# A note, with a comma\nJosé Müller,3\n",
        "1. Ada Lovelace\n2)\tJosé Müller\n",
        "- Ada Lovelace\n• José Müller\n",
        "| Name | ID |\n|:--|--:|\n| Ada Lovelace | 1 |\n| José Müller | 2 |\n",
        "ID | Name\n---|---\n1 | Ada Lovelace\n2 | José Müller\n",
        "+------+\n| Name |\n+------+\n| Ada Lovelace |\n| José Müller |\n+------+\n",
    ] {
        assert_reads(text, &[], TWO, "");
    }
    assert_reads("1. Li Wei\nA. Turing\n", &[], "Li Wei|A. Turing", "");

    assert_reads("Ada Lovelace\nJosé Müller\nTotal: 2\n", &[], TWO, "\"Total: 2\" is skipped");
    let canvas = "Student\n    Points Possible\nLovelace, Ada\nMüller, José\nStudent, Test\n";
    assert_reads(canvas, &[], INVERTED, "\"Points Possible\" is skipped");
    for title in ["Email", "CS 101", "Class list", "Tuesday:"] {
        assert_rejected(&format!("{title}\nAda"), 1, "start the line with");
    }
}

#[test]
fn the_names_that_were_read_are_shown() {
    let names = file("class.txt", "Name\nLovelace, Ada\nMüller, José\n");
    let (_, _, shown) = quorarium(&["practice", "raft-append", "--seed=1", "--names", &names]);
    assert_eq!(shown, "read 2 names: Lovelace, Ada; Müller, José\n");
}

#[test]
fn columns_can_be_chosen_by_heading_or_number() {
    let finnish = "Numero;Sukunimi;Etunimi\n1;Lovelace;Ada\n2;Müller;José\n";
    assert_reads(finnish, &["--name-column", "etunimi", "--name-column", "Sukunimi"], TWO, "");
    assert_reads(finnish, &["--name-column", "3", "--name-column", "2"], TWO, "");
    assert_reads("1,Ada Lovelace\n2,José Müller\n", &["--name-column", "2"], TWO, "");
    assert_reads("Nimi\nAda Lovelace\nJosé Müller\n", &["--name-column", "Nimi"], TWO, "");
    assert_reads("Nimi\nLovelace, Ada\nMüller, José\n", &["--name-column", "Nimi"], INVERTED, "");
}

#[test]
fn a_garbled_name_gets_no_sheet_until_the_encoding_is_stated() {
    for (bytes, encoding, names) in [
        (&b"\xc8\xe2\xe0\xed \xcf\xe5\xf2\xf0\xee\xe2\n"[..], "windows-1251", "Иван Петров"),
        (b"\xd4\xc8\xce;ID\n\xce\xeb\xfc\xe3\xe0;1\n", "cp1251", "Ольга"),
        (b"Ada\n\xa3ukasz \xafak\n", "windows-1250", "Ada|Łukasz Żak"),
        (b"\xd5\xc5\xc8\xfd\n", "gbk", "张三"),
        (b"Jos\xe9 M\xfcller\nO\x92Brien\n", "windows-1252", "José Müller|O'Brien"),
    ] {
        let (code, printed, complaint) = read(bytes, &[]);
        assert!(
            code == Some(2) && printed.is_empty() && complaint.contains("--encoding"),
            "{complaint}"
        );
        assert_reads(bytes, &["--encoding", encoding], names, "");
    }
}

#[test]
fn a_list_that_cannot_be_read_is_explained() {
    for (text, flags, expected) in [
        (&b"Name,ID\n\"Ada,1\nBob,2\n"[..], &[][..], "class.csv:2: a quote is never closed"),
        (b"Name,ID\nAda,1\nAda,1\n", &[], "class.csv:3: \"Ada\" is listed twice"),
        (b"Name,ID\n", &[], "no names found"),
        (b"Name,ID\nAda,1\n", &["--name-column", "Nmae"], "did you mean \"Name\"?"),
        (b"Ada,1\n", &["--name-column", "3"], "the columns are 1 to 2"),
        (b"Jos\xe9\n", &["--encoding", "utf-8"], "not valid UTF-8"),
        (b"Ada\n", &["--encoding", "klingon"], "unknown encoding"),
    ] {
        let (code, printed, complaint) = read(text, flags);
        assert!(
            code == Some(2) && printed.is_empty() && complaint.contains(expected),
            "{complaint}"
        );
    }
}

#[test]
fn every_encoding_of_a_name_gets_the_sheet_of_its_usual_spelling() {
    // The seeds come from version 0.1.0, so that an answer key can still be reprinted.
    let names = [
        ("José Müller", "Jose\u{301}\u{a0}Mu\u{308}ller", 525807),
        ("O'Brien", "O’Brien", 451421),
        ("D'Arcy Ka'i", "D´Arcy Kaʻi", 366308),
        ("Anne-Marie Griffin", "Anne\u{2011}Marie Griﬃn", 854678),
        ("Nguyễn", "Nguyê\u{303}n", 679542),
        ("김", "\u{1100}\u{1175}\u{11b7}", 990295),
        ("ヤマダ Ken", "ﾔﾏﾀﾞ\u{3000}Ｋｅｎ", 590433),
        ("Mª José", " mª\u{202f}jos\u{200b}e\u{301}", 964048),
    ];
    let seeds = |printed: &str| {
        Vec::from_iter(sheets(printed).map(|it| it["problems"][0]["seed"].as_u64().unwrap()))
    };
    for spellings in [names.map(|it| it.0), names.map(|it| it.1)] {
        let arguments: Vec<&str> = spellings.iter().flat_map(|name| ["--name", *name]).collect();
        assert_eq!(seeds(&practice(&arguments).1), names.map(|it| it.2));
        assert_eq!(seeds(&read(spellings.join("\n"), &[]).1), names.map(|it| it.2));
    }
}

#[test]
fn a_total_beside_the_names_is_no_student() {
    for total in ["Total,2", "Average,"] {
        assert_reads(format!("ID,Name\n1,Ada Lovelace\n2,José Müller\n{total}\n"), &[], TWO, "");
    }
}
