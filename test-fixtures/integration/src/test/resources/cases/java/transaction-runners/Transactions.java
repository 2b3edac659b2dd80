package shop;

interface Transactions {
    void write(Runnable block);
}
