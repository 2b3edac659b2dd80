-- expect: none
ALTER SEQUENCE job_epoch RESTART WITH 1;
UPDATE inventory SET writer_epoch = 0;
