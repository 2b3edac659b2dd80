-- expect: UnfencedWrite
SELECT * INTO dbo.InventoryNewer FROM dbo.Stage;
GO

DROP TABLE dbo.Inventory;
GO
EXEC sp_rename 'dbo.InventoryNewer', 'Inventory';
GO
