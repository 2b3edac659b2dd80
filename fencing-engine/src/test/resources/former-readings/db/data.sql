DELETE FROM inventory WHERE name = "3\" nail"@@
SELECT 1@@
