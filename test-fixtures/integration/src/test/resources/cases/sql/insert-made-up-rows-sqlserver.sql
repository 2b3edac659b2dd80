-- dialect: sqlserver
-- tables: dbo.Inventory:WriterEpoch:STRICT

INSERT INTO dbo.Inventory (Sku) SELECT value FROM STRING_SPLIT('a,b,c', ',');
GO

INSERT INTO dbo.Inventory (Sku, Quantity) SELECT v.Sku, v.Quantity FROM (VALUES (N'a', 1), (N'b', 2)) v (Sku, Quantity);
GO

-- expect: EpochNotAdvanced
INSERT INTO dbo.Inventory (Sku) SELECT p.Sku FROM STRING_SPLIT('a,b,c', ',') s CROSS APPLY dbo.Products(s.value) p;
GO
