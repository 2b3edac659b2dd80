-- Whoever takes this back has taken the epoch column back before.
UPDATE inventory SET location = NULL WHERE location = 'main';

DROP TRIGGER main_location ON delivery;

DELETE FROM inventory WHERE quantity = 0;
