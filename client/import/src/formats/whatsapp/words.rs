//! What only its words tell from typed text. In other languages it stays in the text.

use super::line::is_mark;
use crate::record::short_name;

const DELETED: &str = "This message was deleted|You deleted this message|Se eliminó este mensaje|Este mensaje fue eliminado|\
    Eliminaste este mensaje|Mensagem apagada|Esta mensagem foi apagada|Você apagou esta mensagem|Apagou esta mensagem|\
    Diese Nachricht wurde gelöscht|Du hast diese Nachricht gelöscht|Ce message a été supprimé|Vous avez supprimé ce message|\
    Questo messaggio è stato eliminato|Hai eliminato questo messaggio|Dit bericht is verwijderd|Je hebt dit bericht verwijderd|\
    Данное сообщение удалено|Вы удалили данное сообщение|Bu mesaj silindi|Bu mesajı sildiniz|Pesan ini dihapus|\
    Anda menghapus pesan ini|تم حذف هذه الرسالة|لقد حذفت هذه الرسالة|这条消息已被删除|此訊息已刪除|このメッセージは削除されました";
const EDITED: &str = "This message was edited|Se editó este mensaje|Mensagem editada|Esta mensagem foi editada|\
    Diese Nachricht wurde bearbeitet|Ce message a été modifié|Questo messaggio è stato modificato|Dit bericht is bewerkt|\
    Сообщение изменено|Bu mesaj düzenlendi|Pesan ini diedit|تم تعديل هذه الرسالة";
const CALLS: &str = "Missed voice call|Missed video call|Missed group voice call|Missed group video call|Voice call|Video call";
/// What is between "WhatsApp" and the name of the chat, in the name of a file.
const WITH: &str = "-|with|mit|con|com|avec|met|med|dengan|с контактом|с|z|με|với";

/// The words for parts of the day, each with the first of the 12 hours in which its times lie.
const PARTS_OF_DAY: [(i8, &str); 4] = [
    (0, "am|a m|morning|morgens|vorm|manhã|mañana|madrugada|ص|上午|凌晨|清晨|早上|午前|오전|öö|πμ|sa"),
    (12, "pm|p m|afternoon|evening|nachm|abends|tarde|م|下午|傍晚|午後|오후|ös|μμ|ch"),
    (6, "noon|mittags|中午"),
    (18, "night|midnight|nachts|noite|noche|晚上|午夜"),
];

pub(super) fn says_deleted(text: &str) -> bool {
    is_among(DELETED, text)
}

pub(super) fn says_edited(text: &str) -> bool {
    is_among(EDITED, text)
}

/// Recognises a call. Its duration or a hint may follow.
pub(super) fn says_call(text: &str) -> bool {
    is_among(CALLS, text.split([',', '.']).next().unwrap_or_default())
}

/// Checks whether the words of a head name a part of the day, and nothing else.
pub(super) fn is_part_of_day(words: &str) -> bool {
    PARTS_OF_DAY.iter().any(|(_, list)| list.split('|').any(|known| known == words.trim_end()))
}

/// Returns the first of the 12 hours that the words of a head stand for.
pub(super) fn first_hour(words: &str) -> Option<i8> {
    let words = format!(" {words}");
    PARTS_OF_DAY
        .iter()
        .find(|(_, list)| list.split('|').any(|word| words.contains(&format!(" {word} "))))
        .map(|(hour, _)| *hour)
}

/// Returns the name of the chat in the name of its file, or else that name itself.
pub(super) fn chat_name(file: &str) -> Option<String> {
    let stem = file.trim_end_matches(".zip").trim_end_matches(".txt").replace(is_mark, "");
    // A browser numbers the second download.
    let numbered = stem
        .strip_suffix(')')
        .and_then(|stem| stem.strip_suffix(|last: char| last.is_ascii_digit())?.strip_suffix('('));
    let stem = numbered.unwrap_or(&stem).trim();
    let named = stem.split_once("WhatsApp").and_then(|(_, rest)| {
        WITH.split('|')
            .filter_map(|word| rest.split_once(&format!(" {word} ")))
            .min_by_key(|(before, _)| before.len())
    });
    (!stem.starts_with("_chat")).then(|| short_name(named.map_or(stem, |(_, name)| name)))
}

fn is_among(list: &str, text: &str) -> bool {
    let text = text.trim_matches(|letter| is_mark(letter) || matches!(letter, '.' | '。'));
    list.split('|').any(|known| known == text)
}
