-- dialect: oracle
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

-- expect in a script: UnfencedInsert
MERGE INTO inventory t
USING (SELECT d.sku, d.quantity, d.epoch
         FROM JSON_TABLE(:claims, '$[*]' COLUMNS (sku VARCHAR2(40) PATH '$.sku', quantity NUMBER PATH '$.n', epoch NUMBER PATH '$.epoch')) d) s
   ON (t.sku = s.sku)
WHEN MATCHED THEN UPDATE SET t.quantity = s.quantity, t.writer_epoch = s.epoch WHERE t.writer_epoch < s.epoch
WHEN NOT MATCHED THEN INSERT (sku, quantity, writer_epoch) VALUES (s.sku, s.quantity, s.epoch);

CREATE OR REPLACE PROCEDURE finish (p_claims claim_list) AS
BEGIN
  MERGE INTO jobs j USING (SELECT id, epoch FROM TABLE(p_claims)) d ON (j.id = d.id AND j.lease_epoch = d.epoch)
  WHEN MATCHED THEN UPDATE SET j.status = 'done';
END;
/
CREATE OR REPLACE PROCEDURE finish_each (p_claims claim_list) AS
BEGIN
  FOR r IN (SELECT id, epoch FROM TABLE(p_claims)) LOOP
    UPDATE jobs SET status = 'done' WHERE id = r.id AND lease_epoch = r.epoch;
  END LOOP;
  FOR i IN 1 .. p_claims.COUNT LOOP
    UPDATE jobs SET status = 'done' WHERE id = p_claims(i).id AND lease_epoch = p_claims(i).epoch;
  END LOOP;
END;
/

CREATE OR REPLACE PROCEDURE finish_stuck AS
BEGIN
-- expect: UnfencedAcknowledgement
  FOR r IN (SELECT id, lease_epoch AS epoch FROM jobs WHERE status = 'claimed') LOOP
    UPDATE jobs SET status = 'done' WHERE id = r.id AND lease_epoch = r.epoch;
  END LOOP;
END;
/

CREATE OR REPLACE PROCEDURE finish_all (p_ids id_list, p_epochs id_list) AS
BEGIN
  FORALL i IN 1 .. p_ids.COUNT
    UPDATE jobs SET status = 'done' WHERE id = p_ids(i) AND lease_epoch = p_epochs(i);
  FORALL i IN 1 .. p_ids.COUNT
    UPDATE inventory SET quantity = 0, writer_epoch = p_epochs(i) WHERE sku = p_ids(i) AND writer_epoch < p_epochs(i);
END;
/

CREATE OR REPLACE PROCEDURE finish_one (p_claim claims%ROWTYPE) AS
BEGIN
  UPDATE jobs SET status = 'done' WHERE id = p_claim.id AND lease_epoch = p_claim.epoch;
END;
/

-- expect: EpochNotAdvanced
CREATE OR REPLACE PROCEDURE finish_neighbour (p_epochs id_list) AS
BEGIN
  FORALL i IN 1 .. p_epochs.COUNT
    UPDATE inventory SET quantity = 0, writer_epoch = p_epochs(1) WHERE writer_epoch < p_epochs(i);
END;
/
