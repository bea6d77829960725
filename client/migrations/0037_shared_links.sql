-- Invite links belong to the account, and all its devices answer them.

-- The name of the link's record.
ALTER TABLE invite_links ADD COLUMN record TEXT NOT NULL DEFAULT '';
-- Whether another device has made the link.
ALTER TABLE invite_links ADD COLUMN adopted INTEGER NOT NULL DEFAULT 0;
-- Whether this device may have missed its revocation.
ALTER TABLE invite_links ADD COLUMN doubted INTEGER NOT NULL DEFAULT 0;

UPDATE invite_links SET record = 'invite/' || lower(hex(randomblob(16)));
CREATE UNIQUE INDEX invite_links_record ON invite_links (record);

-- The head of the account's chain when the link was made. Older links have none, and stay on their device.
ALTER TABLE invite_links ADD COLUMN head BLOB;
