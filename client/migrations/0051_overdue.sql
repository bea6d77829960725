-- When this device first saw an awaited member write in a former room. From then on, the member needs an invitation.
ALTER TABLE awaited_members ADD COLUMN written INTEGER;
