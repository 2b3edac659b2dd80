-- fencing:allow inventory because all workers are stopped during stocktaking
TRUNCATE inventory;
