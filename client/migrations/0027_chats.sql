-- The list of chats counts these for each room. Both are few among all messages.
CREATE INDEX messages_unread_room ON messages (room, mentioned) WHERE unread = 1;
CREATE INDEX messages_unsent ON messages (peer) WHERE state IN ('queued', 'sealed', 'failed') AND kind = 'text';
