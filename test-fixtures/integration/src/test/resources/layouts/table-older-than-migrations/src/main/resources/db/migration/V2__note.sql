CREATE TABLE note (id INT);
