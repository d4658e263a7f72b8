//! Errors for lines that people often write.

use dynamo_sim::Script;
use dynamo_sim::script::misreading;

#[test]
fn an_error_names_the_mistake_in_the_words_of_its_author() {
    for (text, expected) in [
        ("1. put basket milk", "remove the list’s number or bullet), found `1.`"),
        ("heal\n  2) get basket", "line 2, column 3: expected a command (remove"),
        ("- put basket milk", "found `-`. Example: `put basket milk`"),
        ("• crash n3", "found `•`"),
        ("drop n3", "Example: `crash n3`"),
        ("setup names=Ada\nat 1s delay Ada by 5ms", "Example: `slow Ada 10`"),
        ("restart all", "none is down"),
        ("crash all\nkill all", "none is up"),
        ("isolate zone", "or `zone NAME` after `isolate`, found zone."),
        ("setup nodes=2 zones=\"a: n1, b: n2\"\nisolate zone a zone b", "other side, found b."),
        ("setup nodes=2 zones=\"a: n1, b: n2\" zone-delays=\"a c: 3ms\"", "does not name c"),
        ("setup nodes=2 zones=\"a: n1, b: n2\" zone-delays=\"a b: 3\"", "each with a duration"),
        ("setup nodes=2 zones=\"a: n1, b: n2\" zone-delays=\"a-b: 3ms\"", "\"east west: 35ms"),
        ("setup nodes=2 zones=\"a: n1, b: n2\" zone-delays=\"a a: 3ms\"", "names a twice"),
        ("setup zone-delays=\"a b: 3ms, b a: 4ms\"", "a delay applies both ways"),
        ("isolate n1 to n2", "found to."),
        ("isolate n1 n2 n3 n4 n5", "other side, found n5."),
        ("setup r=1 texbook", "did you mean `textbook`? Example: `setup textbook`"),
        ("setup textbook=on", "without a value"),
        ("Textbook", "Example: `setup textbook`"),
        ("set textbook", "Example: `setup textbook`"),
    ] {
        let error = text.parse::<Script>().expect_err(text).to_string();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_doubtful_line_keeps_its_meaning_and_is_refused_with_the_remedy() {
    for (text, printed, expected) in [
        (
            "# Title\nput cart=milk w=3",
            "put cart=milk \"w=3\"",
            "line 2, column 1: expected `put cart milk w=3`, or a value in quotes (as written, the key is \"cart=milk\"",
        ),
        ("put cart=milk, eggs", "put cart=milk \"eggs\"", "`put cart \"milk, eggs\"`"),
        ("at 1s c2 put x=1 y=2", "put x=1 \"y=2\"", "`put x 1` and `put y 2`"),
        ("put k =v", "put k \"=v\"", "`put k v`"),
        ("put k= v", "put k= \"v\"", "`put k v`"),
        ("put k w=3", "put k \"w=3\"", "`put k VALUE w=3`"),
        ("when hint-stored crash n4\ncrash all", "n3\nat 0s crash n5", "leaves out n4"),
        ("at 9s crash n4\nat 1s crash all", "n3\nat 1s crash n5", "leaves out n4"),
    ] {
        let error = misreading(text).expect(text).to_string();
        assert!(error.contains(expected), "{text}: {error}");
        let script = text.parse::<Script>().expect(text).to_string();
        assert!(script.contains(printed) && misreading(&script).is_none(), "{script}");
    }
}

#[test]
fn a_clear_line_is_not_refused() {
    for text in [
        "put cart=milk",
        "put cart = milk w=3",
        "put cart=milk via n1",
        "put \"cart=milk\" eggs",
        "put k '=v'",
        "put k a=b",
        "crash n4\ncrash all",
        "isolate zone a from zone b",
        "setup names=write\ndrop write c1.1 n1 n2",
        "dynamo 1\n----\nput k =v",
    ] {
        assert!(text.parse::<Script>().is_ok() && misreading(text).is_none(), "{text}");
    }
}
