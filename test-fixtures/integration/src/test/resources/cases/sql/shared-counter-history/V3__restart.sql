-- expect: EpochCounterReset
ALTER SEQUENCE job_epoch RESTART WITH 1;
