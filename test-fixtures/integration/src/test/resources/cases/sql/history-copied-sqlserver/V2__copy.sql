SELECT * INTO dbo.InventoryNew FROM dbo.Inventory;
GO
DROP TABLE dbo.Inventory;
GO
EXEC sp_rename 'dbo.InventoryNew', 'Inventory';
GO
SELECT Sku, Quantity, WriterEpoch INTO dbo.InventoryAgain FROM dbo.Inventory WHERE Quantity > 0;
GO
DROP TABLE dbo.Inventory;
GO
EXEC sp_rename 'dbo.InventoryAgain', 'Inventory';
GO
