// Writes Access files for tests, with the library Jackcess. Each line of the input is a command, with tabs between its
// parts, and gets one line as its answer. Values are hexadecimal UTF-8, and "-" is null.
import io.github.spannm.jackcess.*;
import java.io.*;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.*;

public class AccessWriter {
  static Database database;

  public static void main(String[] arguments) throws IOException {
    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line; (line = input.readLine()) != null; ) {
      try {
        run(new ArrayDeque<>(List.of(line.split("\t", -1))));
        database.flush();
        System.out.println("ok");
      } catch (Exception error) {
        System.out.println(error.toString().replace('\n', ' '));
      }
    }
  }

  static void run(Deque<String> parts) throws IOException {
    String command = parts.pop(), name = parts.pop();
    switch (command) {
      case "file" -> database = new DatabaseBuilder(new File(name)).withAutoSync(false)
          .withFileFormat(Database.FileFormat.valueOf(parts.pop())).create();
      case "table" -> {
        var table = new TableBuilder(name);
        String key = parts.pop();
        while (!parts.isEmpty()) table.addColumn(column(parts));
        (key.isEmpty() ? table : table.withPrimaryKey(key.split(","))).toTable(database);
      }
      case "column" -> column(parts).addToTable(database.getTable(name));
      case "link" -> database.createLinkedTable(name, "elsewhere.mdb", name);
      case "insert" -> {
        Table table = database.getTable(name);
        table.addRow(table.getColumns().stream().map(column -> value(column, parts.pop())).toArray());
      }
      case "update", "delete" -> {
        Table table = database.getTable(name);
        String first = parts.pop();
        Row row = table.stream().filter(one -> first.equals(one.values().iterator().next().toString())).findFirst().get();
        if (command.equals("delete")) table.deleteRow(row);
        else {
          Column column = table.getColumn(parts.pop());
          row.put(column.getName(), value(column, parts.pop()));
          table.updateRow(row);
        }
      }
      default -> throw new IllegalArgumentException(command);
    }
  }

  static ColumnBuilder column(Deque<String> parts) {
    var column = new ColumnBuilder(parts.pop(), DataType.valueOf(parts.pop()));
    return column.getType() == DataType.NUMERIC ? column.withPrecision(28).withScale(6) : column;
  }

  static Object value(Column column, String given) {
    if (given.equals("-")) return null;
    String text = new String(HexFormat.of().parseHex(given), StandardCharsets.UTF_8);
    return switch (column.getType()) {
      case MONEY, NUMERIC, BIG_INT, LONG, INT, BYTE -> new BigDecimal(text);
      case FLOAT, DOUBLE -> Double.valueOf(text);
      case BOOLEAN -> Boolean.valueOf(text);
      case SHORT_DATE_TIME, EXT_DATE_TIME -> LocalDateTime.parse(text.replace(' ', 'T'));
      case BINARY, OLE -> HexFormat.of().parseHex(text.substring(2));
      default -> text;
    };
  }
}
