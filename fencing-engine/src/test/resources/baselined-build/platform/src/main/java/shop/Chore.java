package shop;

public interface Chore {
    void perform();
}
