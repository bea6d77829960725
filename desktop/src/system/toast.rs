//! The XML of a notification on Windows.

use super::escaped;

/// Returns the XML of a toast. With a link, a click opens that link.
pub(super) fn content(title: &str, text: &str, link: Option<&str>, rings: bool) -> String {
    // Windows would look up a text that begins with `ms-resource:`, and fill in one that is a name in braces.
    let [title, text] = [title, text].map(|text| format!("\u{200b}{}", escaped(text)));
    let click =
        link.map(|link| format!(" activationType=\"protocol\" launch=\"{link}\"")).unwrap_or_default();
    // Only a long toast may repeat its sound.
    let (duration, sound) =
        if rings { (" duration=\"long\"", "Looping.Call\" loop=\"true") } else { ("", "IM") };
    format!(
        "<toast{click}{duration}><visual><binding template=\"ToastGeneric\"><text>{title}</text><text>{text}</text></binding>\
         </visual><audio src=\"ms-winsoundevent:Notification.{sound}\"/></toast>"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_toast_opens_its_link_and_shows_its_text_as_text() {
        let toast = content("Bob", "</text>", Some("posthouse:notification/x"), false);
        assert!(
            toast.starts_with(
                r#"<toast activationType="protocol" launch="posthouse:notification/x"><visual>"#
            )
        );
        assert!(toast.contains("<text>\u{200b}Bob</text><text>\u{200b}&lt;/text&gt;</text>"), "{toast}");
        assert!(content("Bob", "Hello", None, false).starts_with("<toast><visual>"));
    }

    #[test]
    fn a_ringing_toast_repeats_its_sound() {
        let toast = content("Bob", "Incoming call", None, true);
        assert!(toast.starts_with(r#"<toast duration="long">"#));
        assert!(toast.contains(r#"<audio src="ms-winsoundevent:Notification.Looping.Call" loop="true"/>"#));
    }
}
