-- For how many seconds this device has tried to judge the invitation to a successor. Time without a connection does not count.
ALTER TABLE requests DROP COLUMN first_attempt;
ALTER TABLE requests ADD COLUMN seconds_tried INTEGER NOT NULL DEFAULT 0;
