-- The rule as an owner has signed it.
ALTER TABLE team_rules ADD COLUMN choice BLOB;

-- The members who have left the teams of a group, according to the last statement in that group.
CREATE TABLE reported_leavers (chat BLOB NOT NULL, account BLOB NOT NULL, PRIMARY KEY (chat, account)) STRICT;

-- Whether the account's relay was restored while the invitation waited.
ALTER TABLE requests ADD COLUMN restored INTEGER NOT NULL DEFAULT 0;
