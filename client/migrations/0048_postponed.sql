-- Whether a message has a confirmed sender, and waits until this device has judged the invitation to a successor.
ALTER TABLE unattributed ADD COLUMN postponed INTEGER NOT NULL DEFAULT 0;
CREATE INDEX unattributed_postponed ON unattributed (room) WHERE postponed;
