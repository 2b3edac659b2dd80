package shop;

public interface AccountMapper {
    void archive();
}
