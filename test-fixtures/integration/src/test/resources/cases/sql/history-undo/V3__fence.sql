DROP TRIGGER main_location ON delivery;
DROP FUNCTION main_location();
ALTER TABLE inventory ADD COLUMN writer_epoch bigint NOT NULL DEFAULT 0;
