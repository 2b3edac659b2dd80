package shop;

class Lost extends RuntimeException {}
