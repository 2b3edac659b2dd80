-- dialect: sqlserver
-- tables: Orders:WriterEpoch:STRICT,Stock:WriterEpoch:STRICT
-- writes: 0

UPDATE c SET c.OrderCount = o.N FROM dbo.Customer c JOIN (SELECT CustomerId, COUNT(*) N FROM dbo.Orders GROUP BY CustomerId) o ON o.CustomerId = c.Id
GO
DELETE c FROM Customer c WHERE NOT EXISTS (SELECT * FROM Orders o WHERE o.CustomerId = c.Id)
GO
SELECT * INTO #Orders FROM dbo.Orders WITH (NOLOCK) WHERE Id > 10
UPDATE #Orders SET Note = 'x'
DELETE TOP (10) #Orders
DROP TABLE #Orders
GO
SELECT * INTO ##Stock FROM Stock; TRUNCATE TABLE ##Stock
GO
MERGE dbo.OrderStats AS t USING (SELECT CAST(CreatedAt AS date) AS Day, COUNT(*) AS N FROM dbo.Orders GROUP BY CAST(CreatedAt AS date)) AS s
ON t.Day = s.Day WHEN MATCHED THEN UPDATE SET N = s.N WHEN NOT MATCHED THEN INSERT (Day, N) VALUES (s.Day, s.N) WHEN NOT MATCHED BY SOURCE THEN DELETE;
GO
CREATE NONCLUSTERED INDEX IX_Orders_Update ON dbo.Orders (UpdatedAt) INCLUDE (Id) WITH (ONLINE = ON)
GO
ALTER INDEX ALL ON dbo.Orders REBUILD
GO
ALTER TABLE dbo.Orders SET (LOCK_ESCALATION = DISABLE)
GO
ALTER TABLE dbo.Orders ENABLE CHANGE_TRACKING WITH (TRACK_COLUMNS_UPDATED = ON)
GO
CREATE TRIGGER dbo.Orders_Audit ON dbo.Orders AFTER INSERT, UPDATE, DELETE AS
BEGIN
  IF UPDATE(Note) OR COLUMNS_UPDATED() > 0
    INSERT dbo.OrdersAudit SELECT *, 'U' FROM inserted
  ELSE IF EXISTS (SELECT 1 FROM deleted) DELETE a FROM dbo.OrdersAudit a JOIN deleted d ON d.Id = a.Id
END
GO
DECLARE @Orders TABLE (Id int)
INSERT @Orders SELECT Id FROM dbo.Orders
DELETE @Orders WHERE Id < 5
GO
DECLARE Orders_Cursor CURSOR FOR SELECT Id FROM dbo.Orders FOR READ ONLY
OPEN Orders_Cursor FETCH NEXT FROM Orders_Cursor CLOSE Orders_Cursor DEALLOCATE Orders_Cursor
GO
PRINT 'DELETE FROM Orders'
RAISERROR ('UPDATE Orders SET x = 1', 10, 1) WITH NOWAIT
GO
EXEC sp_help 'dbo.Orders'; EXEC sp_rename 'dbo.Orders.IX_A', 'IX_B', 'INDEX'; EXEC sp_spaceused 'Orders'
GO
DBCC CHECKIDENT ('dbo.Orders', RESEED, 100)
GO
GRANT SELECT, DELETE ON dbo.Orders TO app; DENY UPDATE ON dbo.Orders TO guest
GO
WITH o AS (SELECT * FROM dbo.Orders) INSERT INTO dbo.OrderCopy SELECT * FROM o
GO
WITH o AS (SELECT c.* FROM dbo.Customer c JOIN dbo.Orders x ON x.CustomerId = c.Id) UPDATE o SET Name = ''
GO
SELECT name FROM sys.tables WHERE name = 'Orders' OPTION (RECOMPILE)
GO
:setvar Db Shop
USE $(Db)
GO
CREATE SYNONYM dbo.Bestellung FOR dbo.OrderCopy
GO
DELETE FROM dbo.Bestellung
GO
EXEC (N'SELECT * FROM dbo.Orders')
GO
UPDATE dbo.[Orders Archive] SET x = 1; DELETE [dbo].[Stock.Old]
GO
