package example;

enum Status { PENDING, RUNNING, DONE, FAILED, CANCELLED }
