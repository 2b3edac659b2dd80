-- dialect: sqlserver
-- tables: dbo.Inventory:WriterEpoch:STRICT

CREATE TABLE dbo.Inventory (Sku nvarchar(40) PRIMARY KEY, Quantity int NOT NULL, WriterEpoch bigint NOT NULL DEFAULT 0);
