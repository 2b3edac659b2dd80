UPDATE inventory SET quantity = 0 WHERE writer_epoch > :epoch;
