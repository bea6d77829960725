-- Finds the replies to a message: their number for each message that is read, and its thread.
CREATE INDEX messages_answers ON messages (about) WHERE about IS NOT NULL AND kind = 'text';
