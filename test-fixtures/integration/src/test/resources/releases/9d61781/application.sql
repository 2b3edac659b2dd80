-- The tables that the guards protect. Unlike the other files here, this one is input to the release.
CREATE TABLE inventory (id INT PRIMARY KEY, quantity INT, writer_epoch BIGINT DEFAULT 0 NOT NULL);
CREATE TABLE report_line (id INT PRIMARY KEY, quantity INT, writer_epoch BIGINT DEFAULT 0 NOT NULL);
CREATE TABLE shipment (
    id INT PRIMARY KEY, quantity INT, writer_epoch BIGINT DEFAULT 0 NOT NULL, writer_seq BIGINT DEFAULT 0 NOT NULL);
CREATE TABLE ledger (id INT PRIMARY KEY, quantity INT);
INSERT INTO inventory (id) VALUES (1);
INSERT INTO report_line (id) VALUES (1);
INSERT INTO shipment (id) VALUES (1);
INSERT INTO ledger (id) VALUES (1);
