UPDATE inventory SET name = 'a\'b', note = 'c\'d', writer_epoch = 5 WHERE writer_epoch < 5;
ALTER TABLE inventory DROP COLUMN writer_epoch # no longer used
;
