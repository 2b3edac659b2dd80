UPDATE inventory SET location = 'main' WHERE location IS NULL;

CREATE FUNCTION main_location() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE inventory SET location = 'main' WHERE sku = NEW.sku;
  RETURN NEW;
END $$;
CREATE TRIGGER main_location AFTER INSERT ON delivery FOR EACH ROW EXECUTE FUNCTION main_location();
