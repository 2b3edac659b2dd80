ALTER TABLE inventory ADD COLUMN size text;
