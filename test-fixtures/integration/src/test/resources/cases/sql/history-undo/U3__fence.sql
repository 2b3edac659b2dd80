-- The workers write by their epochs until the column is gone.
-- expect: MissingEpochPredicate
UPDATE inventory SET quantity = 0 WHERE quantity < 0;

ALTER TABLE inventory DROP COLUMN writer_epoch;
UPDATE inventory SET quantity = 1 WHERE quantity = 0;

CREATE FUNCTION main_location() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE inventory SET location = 'main' WHERE sku = NEW.sku;
  RETURN NEW;
END $$;
CREATE TRIGGER main_location AFTER INSERT ON delivery FOR EACH ROW EXECUTE FUNCTION main_location();
