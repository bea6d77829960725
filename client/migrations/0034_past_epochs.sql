-- Past epochs whose secrets this device may still have, and when each ended. NULL stands for the next time that the device has
-- caught up.
CREATE TABLE past_epochs (
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    ended INTEGER,
    PRIMARY KEY (room, epoch)
) STRICT, WITHOUT ROWID;

-- A room keeps at most 32 past epochs. If this device is no longer a member, the last epoch has ended, too.
WITH RECURSIVE ages (age) AS (SELECT 0 UNION ALL SELECT age + 1 FROM ages WHERE age < 32)
INSERT INTO past_epochs (room, epoch)
SELECT room, epoch - age FROM rooms, ages
WHERE epoch - age >= first_epoch
    AND (age > 0 OR state = 'removed' OR state = 'left' AND room NOT IN (SELECT room FROM leavings));
