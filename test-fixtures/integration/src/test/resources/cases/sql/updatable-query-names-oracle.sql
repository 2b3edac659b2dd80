-- dialect: oracle
-- tables: inventory:writer_epoch:STRICT
-- writes: 6

UPDATE (SELECT i.quantity, i.writer_epoch FROM inventory i WHERE i.writer_epoch < :epoch) u
   SET u.quantity = 1, u.writer_epoch = :epoch;

UPDATE (SELECT i.quantity, i.writer_epoch FROM inventory i WHERE i.writer_epoch < :epoch)
   SET quantity = 1, writer_epoch = :epoch;

UPDATE (SELECT quantity, writer_epoch FROM inventory WHERE writer_epoch < :epoch) u
   SET u.quantity = 1, u.writer_epoch = :epoch;

UPDATE (SELECT i.quantity, i.writer_epoch, r.amount FROM inventory i JOIN reservation r ON r.sku = i.sku WHERE r.id = :id) u
   SET u.quantity = u.quantity - u.amount, u.writer_epoch = :epoch WHERE u.writer_epoch < :epoch;

UPDATE (SELECT i.quantity, i.writer_epoch, r.amount FROM inventory i JOIN reservation r ON r.sku = i.sku WHERE r.id = :id AND i.writer_epoch < :epoch) u
   SET u.quantity = u.quantity - u.amount, u.writer_epoch = :epoch;

UPDATE (SELECT i.quantity, i.writer_epoch, r.amount FROM inventory i, reservation r WHERE r.sku = i.sku AND r.id = :id AND i.writer_epoch < :epoch)
   SET quantity = quantity - amount, writer_epoch = :epoch;
