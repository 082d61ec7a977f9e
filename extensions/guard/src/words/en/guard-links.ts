/** English words of the links that lead to the guard from other pages. */
export const words = {
  page: "Database monitoring",
  alarm: "A guard has raised an alarm.",
  wayToBegin: {
    title: "Guard your database",
    text: "Staff work as before. A program reads your database, and reports changes that break your rules.",
    action: "See how to install a guard",
  },
};
