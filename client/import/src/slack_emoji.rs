//! Slack's names of emoji. Most are GitHub's, or have the words of the emoji's name in Unicode.

use std::collections::HashMap;
use std::sync::LazyLock;

/// The names that follow neither rule, or that mean another emoji at GitHub. Slack takes its names from emoji-datasource (Cal Henderson,
/// MIT licence), and this list was found by a comparison with version 16.0.
const OWN_NAMES: &str = "airplane_arriving=🛬 badminton_racquet_and_shuttlecock=🏸 barely_sunny=🌥️ black_circle_for_record=⏺️ \
    black_left_pointing_double_triangle_with_vertical_bar=⏮️ \
    black_right_pointing_double_triangle_with_vertical_bar=⏭️ \
    black_right_pointing_triangle_with_double_vertical_bar=⏯️ black_square_for_stop=⏹️ bride_with_veil=👰 \
    compression=🗜️ cricket_bat_and_ball=🏏 curly_haired_person=🧑‍🦱 dagger_knife=🗡️ \
    derelict_house_building=🏚️ double_vertical_bar=⏸️ dove_of_peace=🕊️ drum_with_drumsticks=🥁 eject=⏏️ \
    email=✉️ face_palm=🤦 face_with_finger_covering_closed_lips=🤫 face_with_one_eyebrow_raised=🤨 \
    face_with_open_mouth_vomiting=🤮 female-doctor=👩‍⚕️ fencer=🤺 field_hockey_stick_and_ball=🏑 \
    first_place_medal=🥇 frame_with_picture=🖼️ golfer=🏌️ grinning_face_with_one_large_and_one_small_eye=🤪 \
    grinning_face_with_star_eyes=🤩 guardsman=💂 hand_with_index_and_middle_fingers_crossed=🤞 handball=🤾 \
    heavy_heart_exclamation_mark_ornament=❣️ helmet_with_white_cross=⛑️ house_buildings=🏘️ \
    hugging_face=🤗 i_love_you_hand_sign=🤟 ice_hockey_stick_and_puck=🏒 juggling=🤹 keycap_star=*️⃣ \
    kiwifruit=🥝 ladybug=🐞 lightning=🌩️ lower_left_ballpoint_pen=🖊️ lower_left_crayon=🖍️ \
    lower_left_fountain_pen=🖋️ lower_left_paintbrush=🖌️ male-doctor=👨‍⚕️ man-heart-man=👨‍❤️‍👨 \
    man-with-bunny-ears-partying=👯‍♂️ man-wrestling=🤼‍♂️ man_in_business_suit_levitating=🕴️ \
    man_with_turban=👳 mate_drink=🧉 medal=🎖️ men-with-bunny-ears-partying=👯‍♂️ \
    menorah_with_nine_branches=🕎 mostly_sunny=🌤️ mother_christmas=🤶 octagonal_sign=🛑 ok_woman=🙆 \
    partly_sunny_rain=🌦️ person_doing_cartwheel=🤸 person_with_ball=⛹️ person_with_headscarf=🧕 \
    racing_motorcycle=🏍️ red_haired_person=🧑‍🦰 reversed_hand_with_middle_finger_extended=🖕 satellite=🛰️ \
    scales=⚖️ scooter=🛴 second_place_medal=🥈 serious_face_with_symbols_covering_mouth=🤬 \
    shocked_face_with_exploding_head=🤯 shopping_trolley=🛒 sleeping_accommodation=🛌 sleuth_or_spy=🕵️ \
    smiling_face_with_3_hearts=🥰 smiling_face_with_smiling_eyes_and_hand_covering_mouth=🤭 snowman=☃️ \
    speaking_head_in_silhouette=🗣️ spiral_calendar_pad=🗓️ spiral_note_pad=🗒️ spock-hand=🖖 \
    staff_of_aesculapius=⚕️ sun_behind_cloud=🌥️ sun_small_cloud=🌤️ table_tennis_paddle_and_ball=🏓 \
    third_place_medal=🥉 three_button_mouse=🖱️ thunder_cloud_and_rain=⛈️ tornado_cloud=🌪️ umbrella=☂️ \
    waving_black_flag=🏴 waving_white_flag=🏳️ weight_lifter=🏋️ white_frowning_face=☹️ \
    white_haired_person=🧑‍🦳 wind_blowing_face=🌬️ woman-heart-man=👩‍❤️‍👨 woman-heart-woman=👩‍❤️‍👩 \
    woman-with-bunny-ears-partying=👯‍♀️ woman-wrestling=🤼‍♀️ womans_flat_shoe=🥿 \
    women-with-bunny-ears-partying=👯‍♀️ wrestlers=🤼";
/// Words that one name of an emoji has, and another lacks.
const FILLERS: [&str; 10] = ["and", "face", "family", "for", "large", "of", "sign", "symbol", "the", "with"];
const SKIN_TONES: [&str; 5] = ["🏻", "🏼", "🏽", "🏾", "🏿"];
/// Maximum length of a name, in bytes.
const MAX_NAME: usize = 100;

static BY_OWN_NAME: LazyLock<HashMap<&str, &str>> =
    LazyLock::new(|| OWN_NAMES.split(' ').filter_map(|entry| entry.split_once('=')).collect());

static BY_WORDS: LazyLock<HashMap<String, &str>> = LazyLock::new(|| {
    let mut all = HashMap::new();
    for emoji in emojis::iter() {
        for name in emoji.shortcodes().chain([emoji.name()]) {
            all.entry(words(name)).or_insert(emoji.as_str());
        }
    }
    all
});

/// Checks whether a text has the form of a name.
pub(crate) fn is_name(text: &str) -> bool {
    (1..=MAX_NAME).contains(&text.len())
        && text.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_' | b'-' | b'+'))
}

/// Returns the emoji with a name.
pub(crate) fn find(name: &str) -> Option<&'static str> {
    if !is_name(name) {
        return None;
    }
    if let Some(tone) = name.strip_prefix("skin-tone-") {
        return SKIN_TONES.get(tone.parse::<usize>().ok()?.checked_sub(2)?).copied();
    }
    let known = || {
        name.strip_prefix("flag-")
            .and_then(flag)
            .or(emojis::get_by_shortcode(name))
            .map(|emoji| emoji.as_str())
    };
    let by_words = || {
        Some(words(name))
            .filter(|words| words.contains(char::is_alphabetic))
            .and_then(|words| BY_WORDS.get(&words).copied())
    };
    BY_OWN_NAME.get(name).copied().or_else(known).or_else(by_words)
}

/// Returns the flag of a country, whose code is spelled with regional indicator symbols.
fn flag(code: &str) -> Option<&'static emojis::Emoji> {
    let symbol = |letter: u8| char::from_u32(u32::from('🇦') + u32::from(letter.checked_sub(b'a')?));
    emojis::get(&code.bytes().map(symbol).collect::<Option<String>>()?)
}

/// Returns the words of a name that matter, sorted.
fn words(name: &str) -> String {
    let name = name.to_lowercase().replace('’', "");
    let usual = |word| match word {
        "male" => "man",
        "female" => "woman",
        word => word,
    };
    let words = name
        .split(|c: char| !c.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty() && !FILLERS.contains(word));
    let mut words: Vec<_> = words.map(usual).collect();
    words.sort_unstable();
    words.join(" ")
}
